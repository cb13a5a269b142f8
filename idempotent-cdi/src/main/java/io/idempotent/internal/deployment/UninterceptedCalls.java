// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.deployment;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import jakarta.decorator.Decorator;
import jakarta.decorator.Delegate;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.inject.Named;
import jakarta.inject.Qualifier;
import jakarta.inject.Singleton;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.internal.platform.Quarkus;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.types.ClassFile;
import io.idempotent.internal.types.ClassFile.Code;
import io.idempotent.internal.types.ClassFile.Signature;
import io.idempotent.internal.types.DeclaredTypes;
import io.idempotent.spi.Binding;

/**
 * Finds calls that look idempotent and are not intercepted: no interceptor runs around a method of an object that was made with {@code new},
 * nor around what a decorator calls of its delegate, nor, but on ArC, when a bean calls itself.
 *
 * <p>Objects are made by beans, and by what beans call: factories and builders are followed as far as their packages begin
 * like those of the bean.
 */
final class UninterceptedCalls {
    private static final Set<String> FACTORIES =
            Set.of("jakarta.enterprise.inject.spi.InterceptionFactory", Quarkus.INTERCEPTION_PROXY);

    private static final Predicate<String> IS_LIBRARY =
            Pattern.compile("^io\\.idempotent\\.(jaxrs\\.)?internal\\.").asPredicate();
    private static final Pattern NEIGHBOURS = Pattern.compile("(?:[^.]+\\.){0,2}");
    private static final Pattern LAMBDA = Pattern.compile("lambda\\$(.*)\\$\\d+");

    private final Set<String> idempotentBeans;
    private final boolean interceptsOwnCalls;
    private final Map<String, List<Code>> withInherited = new HashMap<>();
    private final Set<Signature> followed = new HashSet<>();
    private final Set<Signature> resolved = new HashSet<>();

    /**
     * Looks for calls of idempotent beans.
     *
     * @param idempotentBeans the classes of idempotent beans
     * @param interceptsOwnCalls whether the container intercepts a bean that calls itself
     */
    UninterceptedCalls(Set<String> idempotentBeans, boolean interceptsOwnCalls) {
        this.idempotentBeans = idempotentBeans;
        this.interceptsOwnCalls = interceptsOwnCalls;
    }

    /** The problems of a bean, and of the classes that it uses and no bean before it did. */
    List<Problem> problems(Class<?> beanClass) {
        List<Problem> problems =
                new ArrayList<>(IS_LIBRARY.test(beanClass.getName()) ? List.of() : madeWithNew(beanClass));
        if (!interceptsOwnCalls && idempotentBeans.contains(beanClass.getName())) {
            problems.addAll(ownCalls(beanClass));
        }
        if (beanClass.isAnnotationPresent(Decorator.class)) {
            delegates(beanClass).forEach((delegate, type) -> problems.addAll(delegateCalls(beanClass, delegate, type)));
        }
        return problems;
    }

    private static Optional<ClassFile> file(String name, Class<?> user) {
        return name.startsWith("java.") ? Optional.empty() : ClassFile.of(name, user.getClassLoader());
    }

    private List<Problem> madeWithNew(Class<?> beanClass) {
        Matcher neighbours = NEIGHBOURS.matcher(beanClass.getName());
        String packages = neighbours.lookingAt() ? neighbours.group() : "";
        Predicate<String> isNear = name -> name.startsWith(packages) && !IS_LIBRARY.test(name);
        Deque<Code> open = new ArrayDeque<>(allCode(beanClass.getName(), beanClass));
        List<Problem> problems = new ArrayList<>();
        while (!open.isEmpty()) {
            Code code = open.pop();
            if (followed.add(code.method())) {
                code.made().stream().filter(isNear).forEach(made -> {
                    open.addAll(allCode(made, beanClass));
                    madeWithNew(code, made, beanClass).ifPresent(problems::add);
                });
                code.calls().stream()
                        .filter(called -> isNear.test(called.owner()) && resolved.add(called))
                        .forEach(called -> open.addAll(code(called, beanClass)));
            }
        }
        return problems.stream().distinct().toList();
    }

    /** All that an object may do, since others know it by its interfaces. */
    private List<Code> allCode(String className, Class<?> user) {
        List<Code> all = withInherited.get(className);
        if (all == null) {
            all = file(className, user)
                    .map(file -> Stream.concat(file.code().stream(), allCode(file.superclass(), user).stream())
                            .toList())
                    .orElse(List.of());
            withInherited.put(className, all);
        }
        return all;
    }

    /** A method, wherever it is inherited from, and what fills the static fields beside it. */
    private List<Code> code(Signature called, Class<?> user) {
        return allCode(called.owner(), user).stream()
                .filter(code -> code.method().name().equals("<clinit>")
                        || (code.method().name().equals(called.name())
                                && code.method().descriptor().equals(called.descriptor())))
                .toList();
    }

    private Optional<Problem> madeWithNew(Code maker, String made, Class<?> user) {
        if (!idempotentBeans.contains(made) && !looksIdempotent(made, user)) {
            return Optional.empty();
        }
        String place = maker.method().owner();
        List<Code> all = file(place, user).map(ClassFile::code).orElse(List.of());
        boolean intercepts = all.stream()
                .flatMap(method -> method.calls().stream())
                .anyMatch(called -> FACTORIES.contains(called.owner()));
        return intercepts || isForProxies(maker, all)
                ? Optional.empty()
                : Optional.of(new Problem(
                        Message.CREATED_WITH_NEW,
                        place,
                        "makes a " + made + " with 'new', so its @Idempotent methods are not intercepted; inject it as"
                                + " a bean, or let a producer create it with InterceptionFactory"));
    }

    /** A second constructor without parameters makes client proxies, which use nothing of what it makes. */
    private static boolean isForProxies(Code method, List<Code> all) {
        return method.method().isConstructor()
                && method.method().descriptor().equals("()V")
                && all.stream().filter(other -> other.method().isConstructor()).count() > 1;
    }

    /** Requests are intercepted by a filter, whatever serves them. */
    private boolean looksIdempotent(String className, Class<?> user) {
        return namesAnnotation(className, user)
                && BeanClassCheck.idempotentMethods(className).stream()
                        .flatMap(idempotent -> Binding.find(idempotent.method(), idempotent.beanClass()).stream())
                        .anyMatch(binding -> binding.annotation().type().isFromArguments());
    }

    private boolean namesAnnotation(String className, Class<?> user) {
        return file(className, user)
                .filter(file -> file.names(Idempotent.class) || namesAnnotation(file.superclass(), user))
                .isPresent();
    }

    List<Problem> ownCalls(Class<?> beanClass) {
        List<BeanMethod> idempotent = BeanClassCheck.idempotentMethods(beanClass.getName()).stream()
                .filter(one ->
                        !one.isHelper() && !Modifier.isPrivate(one.method().getModifiers()))
                .filter(UninterceptedCalls::needsInterception)
                .toList();
        return DeclaredTypes.hierarchy(beanClass).stream()
                .flatMap(type -> withInnerClasses(type)
                        .flatMap(name -> file(name, beanClass).stream())
                        .flatMap(file -> file.code().stream())
                        .flatMap(caller -> idempotent.stream()
                                .filter(one -> (callsOwn(caller, type.getName(), one)
                                                || callsInherited(caller, type, one.method()))
                                        && !isWithin(caller.method(), one))
                                .map(one -> ownCall(caller.method(), type, one.method()))))
                .distinct()
                .toList();
    }

    /** Under an optional header, a Java call has no key anyway. */
    private static boolean needsInterception(BeanMethod idempotent) {
        return !Binding.inRequest(idempotent.method(), idempotent.beanClass())
                .equals(Optional.of(KeyType.OPTIONAL_HEADER));
    }

    /** Anonymous ones, too. */
    private static Stream<String> withInnerClasses(Class<?> type) {
        try {
            return Arrays.stream(type.getNestHost().getNestMembers())
                    .map(Class::getName)
                    .filter(name -> name.equals(type.getName()) || name.startsWith(type.getName() + '$'));
        } catch (LinkageError incomplete) {
            return Stream.of(type.getName());
        }
    }

    /**
     * Whether the object that is called is the bean itself. It is if the call is made on {@code this}, or if the caller gets no other
     * reference of its type. A {@code @Singleton} has no client proxy, so each reference to it is the bean itself.
     */
    private static boolean callsOwn(Code caller, String type, BeanMethod idempotent) {
        boolean isOfType = caller.method().owner().equals(type);
        boolean hasOwn = isOfType ? !caller.isStatic() : caller.enclosing().contains(type);
        boolean hasOther = caller.others().contains(type)
                || caller.made().contains(type)
                || caller.method().hasParameter(type);
        boolean isSingleton = type.equals(idempotent.beanClass().getName())
                && idempotent.beanClass().isAnnotationPresent(Singleton.class);
        return hasOwn
                && (hasOther && !isSingleton ? caller.ownCalls() : caller.calls())
                        .stream().anyMatch(called -> called.owner().equals(type) && means(called, idempotent));
    }

    /** As {@code super.pay()}, which passes by a method that overrides it. */
    private static boolean callsInherited(Code caller, Class<?> type, Method method) {
        return caller.method().owner().equals(type.getName())
                && caller.superCalls().stream().anyMatch(called -> isOf(called, method))
                && DeclaredTypes.superclasses(type).stream()
                        .skip(1)
                        .flatMap(parent -> DeclaredTypes.methods(parent).stream())
                        .filter(inherited -> inherited.getName().equals(method.getName())
                                && Arrays.equals(inherited.getParameterTypes(), method.getParameterTypes()))
                        .findFirst()
                        .filter(inherited -> inherited.equals(method)
                                || Binding.on(inherited).isPresent())
                        .isPresent();
    }

    static boolean isOf(Signature signature, Method method) {
        String descriptor = MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                .toMethodDescriptorString();
        return signature.name().equals(method.getName())
                && signature.parameters().equals(descriptor.substring(0, descriptor.indexOf(')') + 1));
    }

    /** A method that calls itself, also from a lambda, is part of one call. */
    private static boolean isWithin(Signature caller, BeanMethod idempotent) {
        return means(caller, idempotent)
                || (LAMBDA.matcher(caller.name()).matches()
                        && nameOf(caller).equals(idempotent.method().getName())
                        && idempotent
                                .declarations()
                                .flatMap(method -> new BeanMethod(method, idempotent.beanClass()).calls())
                                .anyMatch(caller::equals));
    }

    /** Also as a generic superclass or interface declares the method. */
    private static boolean means(Signature signature, BeanMethod idempotent) {
        return signature.name().equals(idempotent.method().getName())
                && idempotent.declarations().anyMatch(method -> isOf(signature, method));
    }

    private static String nameOf(Signature method) {
        return LAMBDA.matcher(method.name()).replaceFirst("$1");
    }

    /** With the inherited ones. */
    private static Stream<Field> fields(Class<?> type) {
        return DeclaredTypes.superclasses(type).stream().flatMap(each -> DeclaredTypes.fields(each).stream());
    }

    /** The field or parameter, with its type. */
    private static Map<AnnotatedElement, Type> delegates(Class<?> decorator) {
        Map<AnnotatedElement, Type> all = new HashMap<>();
        fields(decorator).forEach(field -> all.put(field, field.getGenericType()));
        Stream.<Executable>concat(
                        Arrays.stream(decorator.getDeclaredConstructors()), DeclaredTypes.methods(decorator).stream())
                .flatMap(executable -> Arrays.stream(executable.getParameters()))
                .forEach(parameter -> all.put(parameter, parameter.getParameterizedType()));
        all.keySet().removeIf(element -> !element.isAnnotationPresent(Delegate.class));
        return all;
    }

    /** By type, type arguments and qualifiers. */
    private static boolean decorates(AnnotatedElement delegate, Type type, Class<?> beanClass) {
        Set<Annotation> wanted = qualifiers(delegate);
        boolean isDefault = wanted.isEmpty() && !delegate.isAnnotationPresent(Any.class);
        Type[] variables = DeclaredTypes.raw(type).getTypeParameters();
        return DeclaredTypes.raw(type).isAssignableFrom(beanClass)
                && (!(type instanceof ParameterizedType generic)
                        || IntStream.range(0, variables.length)
                                .allMatch(i -> fits(
                                        generic.getActualTypeArguments()[i],
                                        DeclaredTypes.resolved(variables[i], beanClass))))
                && (isDefault
                        ? qualifiers(beanClass).isEmpty()
                        : qualifiers(beanClass).containsAll(wanted));
    }

    private static boolean fits(Type wanted, Type argument) {
        return (wanted instanceof TypeVariable || wanted instanceof WildcardType)
                ? DeclaredTypes.raw(wanted).isAssignableFrom(DeclaredTypes.raw(argument))
                : DeclaredTypes.raw(wanted) == DeclaredTypes.raw(argument);
    }

    /** Without those that leave a bean the default one. */
    private static Set<Annotation> qualifiers(AnnotatedElement element) {
        return Arrays.stream(element.getAnnotations())
                .filter(annotation -> annotation.annotationType().isAnnotationPresent(Qualifier.class))
                .filter(qualifier ->
                        !(qualifier instanceof Any || qualifier instanceof Default || qualifier instanceof Named))
                .collect(Collectors.toSet());
    }

    /** Interceptors run before decorators. A decorator that has another reference of its delegate's type may call that one. */
    private List<Problem> delegateCalls(Class<?> decorator, AnnotatedElement delegate, Type type) {
        Class<?> raw = DeclaredTypes.raw(type);
        long references =
                fields(decorator).filter(field -> field.getType() == raw).count();
        if (references > 1) {
            return List.of();
        }
        Set<String> receivers = Set.of(raw.getName(), decorator.getName());
        return idempotentBeans.stream()
                .flatMap(name -> BeanClassCheck.idempotentMethods(name).stream())
                .filter(idempotent -> decorates(delegate, type, idempotent.beanClass()))
                .flatMap(idempotent -> DeclaredTypes.methods(decorator).stream()
                        .filter(caller ->
                                Modifier.isPublic(caller.getModifiers()) && !isSame(caller, idempotent.method()))
                        .filter(caller -> new BeanMethod(caller, decorator)
                                .calls()
                                .anyMatch(called -> receivers.contains(called.owner()) && means(called, idempotent)))
                        .map(caller -> new Problem(
                                Message.SELF_INVOCATION,
                                Problem.place(idempotent.method()),
                                "is called by its decorator " + decorator.getSimpleName() + "#" + caller.getName()
                                        + ", and that call is not intercepted; move it to another bean, or let the"
                                        + " caller use Idempotency")))
                .toList();
    }

    /** A generic decorator has type variables where the bean has classes, and a generic superclass of the bean the reverse. */
    private static boolean isSame(Method decorating, Method idempotent) {
        Type[] own = decorating.getGenericParameterTypes();
        Type[] other = idempotent.getGenericParameterTypes();
        return decorating.getName().equals(idempotent.getName())
                && own.length == other.length
                && IntStream.range(0, own.length).allMatch(i -> fits(own[i], other[i]) || fits(other[i], own[i]));
    }

    private static Problem ownCall(Signature caller, Class<?> type, Method method) {
        String innerClass = caller.owner().substring(type.getName().length());
        return new Problem(
                Message.SELF_INVOCATION,
                Problem.place(method),
                "is called by " + (innerClass.isEmpty() ? "" : type.getSimpleName() + innerClass + "#") + nameOf(caller)
                        + " of the same object, and self-invocation is not intercepted; move one of the two to another"
                        + " bean, or let the caller use Idempotency");
    }
}
