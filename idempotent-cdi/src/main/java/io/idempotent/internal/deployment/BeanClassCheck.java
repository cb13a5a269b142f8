// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.deployment;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import io.idempotent.internal.operation.Definition;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.SettingsReader;
import io.idempotent.internal.types.DeclaredTypes;
import io.idempotent.spi.Binding;

/** Checks all idempotent methods of bean classes, inherited ones and those of interfaces included. */
public final class BeanClassCheck {
    private final DeploymentContext context;

    public BeanClassCheck(DeploymentContext context) {
        this.context = context;
    }

    /** Checks the operations of a class. A class that cannot be loaded has none, since its bean does not work. */
    public List<Problem> problems(String className) {
        return idempotentMethods(className).stream()
                .filter(method -> !isOnInterface(method.method()))
                .flatMap(method -> problems(method).stream())
                .toList();
    }

    /** Finds the annotations of a class and its supertypes that have no effect. */
    static List<Problem> misplacedAnnotations(Class<?> beanClass) {
        List<Problem> problems = new ArrayList<>();
        for (Class<?> related : DeclaredTypes.hierarchy(beanClass)) {
            if (related.isInterface() && Binding.on(related).isPresent()) {
                problems.add(onInterface(related, related.getName()));
            }
            for (Method method : DeclaredTypes.methods(related)) {
                if (isOnInterface(method)) {
                    problems.add(onInterface(related, Problem.place(method)));
                } else {
                    overriding(method, beanClass).ifPresent(other -> problems.addAll(hidden(method, other, beanClass)));
                }
            }
        }
        problems.addAll(withoutRequests(beanClass.getName()));
        return problems;
    }

    /** An annotation on a class whose key comes with a request means the methods that serve requests: here there is none. */
    private static List<Problem> withoutRequests(String className) {
        List<BeanMethod> idempotent = idempotentMethods(className);
        return !idempotent.isEmpty()
                        && idempotent.stream().allMatch(method -> method.isHelper() && !method.servesRequests())
                ? List.of(new Problem(
                        Message.NOT_A_RESOURCE_METHOD,
                        className,
                        "the key comes from the HTTP request, but this class has no JAX-RS resource method; annotate"
                                + " the one that serves the request"))
                : List.of();
    }

    /** The idempotent methods of a class. */
    public static List<BeanMethod> idempotentMethods(String className) {
        return load(className).map(BeanClassCheck::idempotentMethods).orElse(List.of());
    }

    /** The same for a class of any module. */
    public static List<BeanMethod> idempotentMethods(Class<?> beanClass) {
        return DeclaredTypes.hierarchy(beanClass).stream()
                .flatMap(type -> DeclaredTypes.methods(type).stream())
                .filter(method -> isIdempotent(method, beanClass))
                .map(method -> new BeanMethod(method, beanClass))
                .toList();
    }

    private static boolean isIdempotent(Method method, Class<?> beanClass) {
        return Binding.find(method, beanClass)
                        .filter(found -> isMeant(method, found))
                        .isPresent()
                && overriding(method, beanClass).isEmpty();
    }

    public static Optional<Class<?>> load(String className) {
        return Modules.load(className, Thread.currentThread().getContextClassLoader());
    }

    private static boolean isOnInterface(Method method) {
        return method.getDeclaringClass().isInterface() && Binding.on(method).isPresent();
    }

    private List<Problem> problems(BeanMethod method) {
        Binding found = Binding.find(method.method(), method.beanClass()).orElseThrow();
        List<Problem> problems = new ArrayList<>();
        Definition definition =
                Definition.ofMethod(method.method(), found, SettingsReader::value, context.settings(), problems);
        problems.addAll(MethodCheck.problems(method, definition, context));
        return problems;
    }

    private static Problem onInterface(Class<?> type, String place) {
        if (InterceptionCheck.isRepository(type)) {
            return InterceptionCheck.onInterface(type); // its implementation is generated
        }
        return new Problem(
                Message.ANNOTATED_INTERFACE,
                place,
                "an annotation on an interface is not seen by every server; put it on the class that implements it");
    }

    /**
     * A class-level annotation means the methods that others call, and not those that subclasses call or fill in; one on a method
     * means that method.
     */
    private static boolean isMeant(Method method, Binding found) {
        boolean interceptable = (method.getModifiers() & (Modifier.PRIVATE | Modifier.PROTECTED | Modifier.STATIC)) == 0
                && !MethodCheck.isCallback(method);
        boolean hasCode = !method.getDeclaringClass().isInterface()
                || (method.isDefault() && found.annotation().type().isFromArguments());
        return found.isOnMethod() || (interceptable && hasCode);
    }

    /** The overriding method is checked by itself; it must not have lost the annotation. */
    private static List<Problem> hidden(Method method, Method overriding, Class<?> beanClass) {
        boolean lost = Binding.on(method).isPresent()
                && Binding.find(overriding, beanClass).isEmpty();
        return lost
                ? List.of(new Problem(
                        Message.UNANNOTATED_OVERRIDE,
                        Problem.place(overriding),
                        "overrides an @Idempotent method of "
                                + method.getDeclaringClass().getName() + " and would run without idempotency; annotate"
                                + " it too"))
                : List.of();
    }

    private static Optional<Method> overriding(Method method, Class<?> beanClass) {
        if (Modifier.isPrivate(method.getModifiers()) || Modifier.isStatic(method.getModifiers())) {
            return Optional.empty();
        }
        return DeclaredTypes.superclasses(beanClass).stream()
                .takeWhile(type -> type != method.getDeclaringClass())
                .flatMap(type -> overriding(method, DeclaredTypes.methods(type), type).stream())
                .findFirst();
    }

    private static Optional<Method> overriding(Method method, List<Method> candidates, Class<?> type) {
        return candidates.stream()
                .filter(other -> other.getName().equals(method.getName()))
                .filter(other -> Arrays.equals(other.getParameterTypes(), method.getParameterTypes())
                        || overridesByABridge(method, other, type))
                .findFirst();
    }

    /** If a type variable of the superclass is given, the overriding method has other parameter types. */
    private static boolean overridesByABridge(Method method, Method other, Class<?> type) {
        return hasBridge(method, type) && isAssignable(method.getParameterTypes(), other.getParameterTypes());
    }

    private static boolean hasBridge(Method method, Class<?> type) {
        try {
            return type.getDeclaredMethod(method.getName(), method.getParameterTypes())
                    .isBridge();
        } catch (NoSuchMethodException | LinkageError none) {
            return false;
        }
    }

    private static boolean isAssignable(Class<?>[] general, Class<?>[] special) {
        return general.length == special.length
                && IntStream.range(0, general.length).allMatch(i -> general[i].isAssignableFrom(special[i]));
    }
}
