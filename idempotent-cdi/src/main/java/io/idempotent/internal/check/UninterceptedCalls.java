// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.lang.annotation.Annotation;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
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
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import jakarta.inject.Qualifier;
import jakarta.inject.Singleton;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.server.quarkus.Quarkus;
import io.idempotent.internal.support.settings.Binding;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.types.ClassFile;
import io.idempotent.internal.support.types.ClassFile.Code;
import io.idempotent.internal.support.types.ClassFile.Signature;
import io.idempotent.internal.support.types.DeclaredTypes;

/**
 * Finds calls to idempotent methods that bypass the interceptors. There are three kinds: calls on an object that was
 * created with {@code new}, calls from a decorator to its delegate, and calls from a bean to itself, which only ArC
 * intercepts.
 *
 * <p>The search for {@code new} starts in the beans and follows their calls, for example into factories and builders.
 * It stays within classes whose package starts with the same two segments as the bean's package.
 *
 * <p>No code of the library runs in such a call, so only this check can report it. A call that is certainly there, and
 * that no idempotent method of the calling class encloses, is an error. Anything else is a warning.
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
    private final Consumer<Problem> warnings;
    private final Map<String, List<Code>> withInherited = new HashMap<>();
    private final Set<Signature> followed = new HashSet<>();
    private final Set<Signature> resolved = new HashSet<>();

    /**
     * Creates a search for calls to the given beans.
     *
     * @param idempotentBeans the names of the bean classes that have idempotent methods
     * @param interceptsOwnCalls whether the container intercepts self-invocation
     * @param warnings receives the findings that a correct program can have
     */
    UninterceptedCalls(Set<String> idempotentBeans, boolean interceptsOwnCalls, Consumer<Problem> warnings) {
        this.warnings = warnings;
        this.idempotentBeans = idempotentBeans;
        this.interceptsOwnCalls = interceptsOwnCalls;
    }

    /**
     * Returns the unintercepted calls in the bean and in the classes that it uses. Code that was already searched for
     * an earlier bean is not searched again.
     */
    List<Problem> problems(Class<?> beanClass) {
        List<Problem> problems =
                new ArrayList<>(IS_LIBRARY.test(beanClass.getName()) ? List.of() : checkCreationWithNew(beanClass));
        if (!interceptsOwnCalls && idempotentBeans.contains(beanClass.getName())) {
            problems.addAll(ownCalls(beanClass));
        }
        if (beanClass.isAnnotationPresent(Decorator.class)) {
            findDelegates(beanClass)
                    .forEach((delegate, type) -> problems.addAll(checkDelegateCalls(beanClass, delegate, type)));
        }
        return problems;
    }

    /** Returns the problem as an error if it is certain, and otherwise reports it as a warning. */
    private Optional<Problem> rejectOrWarn(boolean isCertain, Problem problem) {
        if (isCertain) {
            return Optional.of(problem);
        }
        warnings.accept(problem);
        return Optional.empty();
    }

    private static Optional<ClassFile> readClassFile(String name, Class<?> user) {
        return name.startsWith("java.") ? Optional.empty() : ClassFile.of(name, user.getClassLoader());
    }

    private List<Problem> checkCreationWithNew(Class<?> beanClass) {
        Matcher neighbours = NEIGHBOURS.matcher(beanClass.getName());
        String packages = neighbours.lookingAt() ? neighbours.group() : "";
        Predicate<String> isNear = name -> name.startsWith(packages) && !IS_LIBRARY.test(name);
        Deque<Code> open = new ArrayDeque<>(readAllCode(beanClass.getName(), beanClass));
        List<Problem> problems = new ArrayList<>();
        while (!open.isEmpty()) {
            Code code = open.pop();
            if (followed.add(code.method())) {
                code.made().stream().filter(isNear).forEach(made -> {
                    open.addAll(readAllCode(made, beanClass));
                    checkCreationWithNew(code, made, beanClass)
                            .flatMap(found -> rejectOrWarn(isUsedAsBean(code, made, beanClass), found))
                            .ifPresent(problems::add);
                });
                code.calls().stream()
                        .filter(called -> isNear.test(called.owner()) && resolved.add(called))
                        .forEach(called -> open.addAll(readCode(called, beanClass)));
            }
        }
        return problems.stream().distinct().toList();
    }

    /**
     * Returns the bytecode of all methods of the class, including inherited ones. If the application creates an object
     * with {@code new}, the search for unintercepted calls covers all methods of that object. It cannot follow only the
     * called ones, because a call through an interface does not show which class it reaches.
     */
    private List<Code> readAllCode(String className, Class<?> user) {
        List<Code> all = withInherited.get(className);
        if (all == null) {
            all = readClassFile(className, user)
                    .map(file -> Stream.concat(file.code().stream(), readAllCode(file.superclass(), user).stream())
                            .toList())
                    .orElse(List.of());
            withInherited.put(className, all);
        }
        return all;
    }

    /**
     * Returns the code of the called method, which may be inherited, and the static initializers of its class and
     * superclasses.
     */
    private List<Code> readCode(Signature called, Class<?> user) {
        return readAllCode(called.owner(), user).stream()
                .filter(code -> isRunBy(called, code.method()))
                .toList();
    }

    /** Returns whether a call can run the method: as its target, or as the static initializer of the target's class. */
    private static boolean isRunBy(Signature called, Signature method) {
        boolean isTarget =
                method.name().equals(called.name()) && method.descriptor().equals(called.descriptor());
        return isTarget || method.name().equals("<clinit>");
    }

    private Optional<Problem> checkCreationWithNew(Code maker, String made, Class<?> user) {
        if (!idempotentBeans.contains(made) && !looksIdempotent(made, user)) {
            return Optional.empty();
        }
        String place = maker.method().owner();
        List<Code> all = readClassFile(place, user).map(ClassFile::code).orElse(List.of());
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

    /**
     * Returns whether an object that was created with {@code new} takes the place of a bean: a producer provides it, or
     * the searched bean calls one of its idempotent methods. If the object's class is also a bean, such a call may go to
     * that bean, unless the method that creates the object has no other one.
     */
    private boolean isUsedAsBean(Code maker, String made, Class<?> user) {
        List<BeanMethod> idempotent = BeanClassCheck.idempotentMethods(made);
        if (maker.method().owner().equals(user.getName())
                && idempotent.stream().anyMatch(one -> produces(user, one.beanClass()))) {
            return true;
        }
        Stream<Code> callers = idempotentBeans.contains(made)
                ? Stream.of(maker)
                        .filter(code ->
                                !code.others().contains(made) && !code.method().hasParameter(made))
                : readAllCode(user.getName(), user).stream();
        Stream<Signature> calls =
                callers.filter(code -> !isEnclosed(code.method(), user)).flatMap(code -> code.calls().stream());
        return calls.filter(called -> called.owner().equals(made))
                .anyMatch(called -> idempotent.stream().anyMatch(one -> refersTo(called, one)));
    }

    private static boolean produces(Class<?> beanClass, Class<?> made) {
        Stream<Class<?>> byMethods = DeclaredTypes.methods(beanClass).stream()
                .filter(method -> method.isAnnotationPresent(Produces.class))
                .map(Method::getReturnType);
        Stream<Class<?>> byFields = DeclaredTypes.fields(beanClass).stream()
                .filter(field -> field.isAnnotationPresent(Produces.class))
                .map(Field::getType);
        return Stream.concat(byMethods, byFields).anyMatch(type -> type.isAssignableFrom(made));
    }

    /**
     * Returns whether the caller is an idempotent method of the bean, or is called by one. The key of that method may
     * then cover the calls that the caller makes.
     */
    private static boolean isEnclosed(Signature caller, Class<?> beanClass) {
        return BeanClassCheck.idempotentMethods(beanClass).stream()
                .filter(one -> !one.isExemptFromClassAnnotation())
                .flatMap(BeanMethod::code)
                .anyMatch(code -> code.method().equals(caller));
    }

    /**
     * Returns whether the method is a no-argument constructor of a class that also has other constructors. Such a
     * constructor is assumed to exist only for the CDI client proxy. Objects that it creates with {@code new} are
     * harmless, because the proxy never uses them.
     */
    private static boolean isForProxies(Code method, List<Code> all) {
        return method.method().isConstructor()
                && method.method().descriptor().equals("()V")
                && all.stream().filter(other -> other.method().isConstructor()).count() > 1;
    }

    /**
     * Returns whether the class has an idempotent method that takes its key from the arguments. Methods with a key from
     * the HTTP request do not count, because the JAX-RS filter handles their requests however the object was created.
     */
    private boolean looksIdempotent(String className, Class<?> user) {
        return namesAnnotation(className, user)
                && BeanClassCheck.idempotentMethods(className).stream()
                        .flatMap(idempotent -> Binding.find(idempotent.method(), idempotent.beanClass()).stream())
                        .anyMatch(binding -> !binding.isForRequests());
    }

    private boolean namesAnnotation(String className, Class<?> user) {
        return readClassFile(className, user)
                .filter(file -> file.names(Idempotent.class) || namesAnnotation(file.superclass(), user))
                .isPresent();
    }

    List<Problem> ownCalls(Class<?> beanClass) {
        List<BeanMethod> idempotent = BeanClassCheck.idempotentMethods(beanClass.getName()).stream()
                .filter(one -> !one.isExemptFromClassAnnotation()
                        && !Modifier.isPrivate(one.method().getModifiers()))
                .filter(UninterceptedCalls::needsInterception)
                .toList();
        Set<Problem> problems = new LinkedHashSet<>();
        for (Class<?> type : DeclaredTypes.hierarchy(beanClass)) {
            for (Code caller : readCodeWithInnerClasses(type, beanClass)) {
                for (BeanMethod called : idempotent) {
                    checkOwnCall(caller, type, called).ifPresent(problems::add);
                }
            }
        }
        return List.copyOf(problems);
    }

    private List<Code> readCodeWithInnerClasses(Class<?> type, Class<?> user) {
        return withInnerClasses(type)
                .flatMap(name -> readClassFile(name, user).stream())
                .flatMap(file -> file.code().stream())
                .toList();
    }

    /**
     * Returns whether a direct Java call to the method needs the interceptor. With {@code OPTIONAL_HEADER} it does not,
     * because such a call has no key anyway.
     */
    private static boolean needsInterception(BeanMethod idempotent) {
        return !Binding.inRequest(idempotent.method(), idempotent.beanClass())
                .equals(Optional.of(KeyType.OPTIONAL_HEADER));
    }

    /** Returns the names of the class and of its inner classes, including anonymous ones. */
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
     * Returns whether the caller invokes the idempotent method directly on its own bean instance, which bypasses the
     * interceptors. That is the case if the bytecode shows a call on {@code this}. It is also the case if {@code this}
     * is the only object of the bean's type that the calling method has. For a {@code @Singleton}, a call on any
     * reference of that type counts, because such a bean has no client proxy.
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
                        .stream().anyMatch(called -> called.owner().equals(type) && refersTo(called, idempotent));
    }

    /**
     * Returns whether the caller invokes the idempotent method through {@code super}, as in {@code super.pay()}. Such a
     * call bypasses any overriding method, and so the interceptors.
     */
    private static boolean callsInherited(Code caller, Class<?> type, Method method) {
        boolean callsSuper = caller.method().owner().equals(type.getName())
                && caller.superCalls().stream().anyMatch(called -> called.isOf(method));
        if (!callsSuper) {
            return false;
        }
        return findNearestInherited(type, method)
                .filter(target -> target.equals(method) || Binding.on(target).isPresent())
                .isPresent();
    }

    /** Returns the declaration that a call of the method through {@code super} reaches. */
    private static Optional<Method> findNearestInherited(Class<?> type, Method method) {
        return DeclaredTypes.superclasses(type).stream()
                .skip(1)
                .flatMap(parent -> DeclaredTypes.methods(parent).stream())
                .filter(inherited -> inherited.getName().equals(method.getName())
                        && Arrays.equals(inherited.getParameterTypes(), method.getParameterTypes()))
                .findFirst();
    }

    /**
     * Returns whether the caller is the idempotent method itself, or a lambda in it. Recursion is not reported, because
     * it is part of a call that was already intercepted.
     */
    private static boolean isWithin(Signature caller, BeanMethod idempotent) {
        if (refersTo(caller, idempotent)) {
            return true;
        }
        boolean isNamedLikeItsLambda = LAMBDA.matcher(caller.name()).matches()
                && nameOf(caller).equals(idempotent.method().getName());
        return isNamedLikeItsLambda
                && idempotent
                        .declarations()
                        .flatMap(method -> new BeanMethod(method, idempotent.beanClass()).calls())
                        .anyMatch(caller::equals);
    }

    /**
     * Returns whether a method signature from the bytecode refers to the idempotent method. The signature may be the
     * one in the method's own class, or the one in a generic superclass or interface.
     */
    private static boolean refersTo(Signature signature, BeanMethod idempotent) {
        return signature.name().equals(idempotent.method().getName())
                && idempotent.declarations().anyMatch(method -> signature.isOf(method));
    }

    private static String nameOf(Signature method) {
        return LAMBDA.matcher(method.name()).replaceFirst("$1");
    }

    /** Returns the decorator's fields and parameters that have {@code @Delegate}, each with its generic type. */
    private static Map<AnnotatedElement, Type> findDelegates(Class<?> decorator) {
        Map<AnnotatedElement, Type> all = new HashMap<>();
        DeclaredTypes.fieldsWithInherited(decorator).forEach(field -> all.put(field, field.getGenericType()));
        Stream.<Executable>concat(
                        Arrays.stream(decorator.getDeclaredConstructors()), DeclaredTypes.methods(decorator).stream())
                .flatMap(executable -> Arrays.stream(executable.getParameters()))
                .forEach(parameter -> all.put(parameter, parameter.getParameterizedType()));
        all.keySet().removeIf(element -> !element.isAnnotationPresent(Delegate.class));
        return all;
    }

    /** Returns whether the delegate injection point matches the bean class by type, type arguments and qualifiers. */
    private static boolean decorates(AnnotatedElement delegate, Type type, Class<?> beanClass) {
        Set<Annotation> wanted = qualifiers(delegate);
        boolean isDefault = wanted.isEmpty() && !delegate.isAnnotationPresent(Any.class);
        if (!DeclaredTypes.raw(type).isAssignableFrom(beanClass)) {
            return false;
        }
        if (type instanceof ParameterizedType generic && !argumentsFit(generic, beanClass)) {
            return false;
        }
        return isDefault
                ? qualifiers(beanClass).isEmpty()
                : qualifiers(beanClass).containsAll(wanted);
    }

    private static boolean argumentsFit(ParameterizedType delegate, Class<?> beanClass) {
        Type[] variables = DeclaredTypes.raw(delegate).getTypeParameters();
        Type[] arguments = delegate.getActualTypeArguments();
        return IntStream.range(0, variables.length)
                .allMatch(i -> fits(arguments[i], DeclaredTypes.resolved(variables[i], beanClass)));
    }

    private static boolean fits(Type wanted, Type argument) {
        return (wanted instanceof TypeVariable || wanted instanceof WildcardType)
                ? DeclaredTypes.raw(wanted).isAssignableFrom(DeclaredTypes.raw(argument))
                : DeclaredTypes.raw(wanted) == DeclaredTypes.raw(argument);
    }

    /**
     * Returns the element's qualifiers, except {@code @Any}, {@code @Default} and {@code @Named}. A bean that declares
     * only these three still has the default qualifier, so an empty result stands for the default qualifier.
     */
    private static Set<Annotation> qualifiers(AnnotatedElement element) {
        return Arrays.stream(element.getAnnotations())
                .filter(annotation -> annotation.annotationType().isAnnotationPresent(Qualifier.class))
                .filter(qualifier ->
                        !(qualifier instanceof Any || qualifier instanceof Default || qualifier instanceof Named))
                .collect(Collectors.toSet());
    }

    /**
     * Reports each decorator method that calls an idempotent method on its delegate, other than the method that it
     * decorates. Interceptors run before decorators, so such a call is not intercepted. Nothing is reported if the
     * decorator has a second field of the delegate's type, because the call may go to the bean in that field instead.
     */
    private List<Problem> checkDelegateCalls(Class<?> decorator, AnnotatedElement delegate, Type type) {
        Class<?> raw = DeclaredTypes.raw(type);
        long references = DeclaredTypes.fieldsWithInherited(decorator)
                .filter(field -> field.getType() == raw)
                .count();
        if (references > 1) {
            return List.of();
        }
        Set<String> receivers = Set.of(raw.getName(), decorator.getName());
        return idempotentBeans.stream()
                .flatMap(name -> BeanClassCheck.idempotentMethods(name).stream())
                .filter(idempotent -> decorates(delegate, type, idempotent.beanClass()))
                .flatMap(idempotent -> findOtherCallers(decorator, receivers, idempotent)
                        .map(caller -> decoratorCallProblem(idempotent, decorator, caller)))
                .toList();
    }

    /** Returns the decorator's public methods that call the idempotent method, except the one that decorates it. */
    private static Stream<Method> findOtherCallers(Class<?> decorator, Set<String> receivers, BeanMethod idempotent) {
        return DeclaredTypes.methods(decorator).stream()
                .filter(caller -> Modifier.isPublic(caller.getModifiers()) && !isSame(caller, idempotent.method()))
                .filter(caller -> new BeanMethod(caller, decorator)
                        .calls()
                        .anyMatch(called -> receivers.contains(called.owner()) && refersTo(called, idempotent)));
    }

    private static Problem decoratorCallProblem(BeanMethod idempotent, Class<?> decorator, Method caller) {
        return new Problem(
                Message.SELF_INVOCATION,
                Problem.place(idempotent.method()),
                "is called by its decorator " + decorator.getSimpleName() + "#" + caller.getName()
                        + ", and that call is not intercepted; move it to another bean, or let the"
                        + " caller use Idempotency. Keep the operation's name if you move the method");
    }

    /**
     * Returns whether the decorator's method is the one that decorates the idempotent method. Either method may have a
     * type variable where the other has a class, because the decorator or the bean's superclass may be generic.
     */
    private static boolean isSame(Method decorating, Method idempotent) {
        Type[] own = decorating.getGenericParameterTypes();
        Type[] other = idempotent.getGenericParameterTypes();
        return decorating.getName().equals(idempotent.getName())
                && own.length == other.length
                && IntStream.range(0, own.length).allMatch(i -> fits(own[i], other[i]) || fits(other[i], own[i]));
    }

    /**
     * Returns the error if the caller invokes the idempotent method on its own bean instance. If the receiver is only
     * inferred, or the caller is an idempotent overload, a warning is reported instead.
     */
    private Optional<Problem> checkOwnCall(Code caller, Class<?> type, BeanMethod idempotent) {
        boolean isInherited = callsInherited(caller, type, idempotent.method());
        if (!(isInherited || callsOwn(caller, type.getName(), idempotent)) || isWithin(caller.method(), idempotent)) {
            return Optional.empty();
        }
        boolean isOnThis = isInherited
                || idempotent.beanClass().isAnnotationPresent(Singleton.class)
                || caller.ownCalls().stream().anyMatch(called -> refersTo(called, idempotent));
        // An overload that delegates is one piece of work. The key of any other idempotent caller need not cover the
        // call.
        boolean isDelegation =
                nameOf(caller.method()).equals(idempotent.method().getName())
                        && isEnclosed(caller.method(), idempotent.beanClass());
        return rejectOrWarn(isOnThis && !isDelegation, ownCallProblem(caller.method(), type, idempotent.method()));
    }

    private static Problem ownCallProblem(Signature caller, Class<?> type, Method method) {
        String innerClass = caller.owner().substring(type.getName().length());
        return new Problem(
                Message.SELF_INVOCATION,
                Problem.place(method),
                "is called by " + (innerClass.isEmpty() ? "" : type.getSimpleName() + innerClass + "#") + nameOf(caller)
                        + " of the same object, and self-invocation is not intercepted; move one of the two to another"
                        + " bean, or let the caller use Idempotency. Keep the operation's name if you move the method."
                        + " Self-injection works, too, except in a jakarta.inject.Singleton");
    }
}
