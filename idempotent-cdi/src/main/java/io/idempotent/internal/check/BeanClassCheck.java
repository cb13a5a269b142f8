// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import jakarta.enterprise.inject.Alternative;

import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.DatasourceDeclarations;
import io.idempotent.internal.declaration.DefinitionReader;
import io.idempotent.internal.declaration.DeploymentContext;
import io.idempotent.internal.declaration.Modules;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.Binding;
import io.idempotent.internal.support.settings.Configuration;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.types.DeclaredTypes;

/** Checks all idempotent methods of bean classes, inherited ones and those of interfaces included. */
public final class BeanClassCheck {
    private final DeploymentContext context;

    public BeanClassCheck(DeploymentContext context) {
        this.context = context;
    }

    /**
     * Returns the problems of the idempotent methods of the class. If the class cannot be loaded, no problems are
     * reported, because its bean cannot run anyway.
     */
    public List<Problem> problems(String className) {
        return idempotentMethods(className).stream()
                .filter(method -> !isOnInterface(method.method()))
                .flatMap(method -> checkMethod(method).stream())
                .toList();
    }

    /**
     * Finds the {@code @Idempotent} annotations that have no effect where they are placed in the class or its
     * supertypes, for example on an interface or on an overridden method. Returns the errors.
     */
    static List<Problem> misplacedAnnotations(Class<?> beanClass, Consumer<Problem> warnings) {
        List<Problem> problems = new ArrayList<>();
        Consumer<Problem> errors = problems::add;
        for (Class<?> related : DeclaredTypes.hierarchy(beanClass)) {
            if (related.isInterface()
                    && Binding.on(related).isPresent()
                    && !isRepeatedInBean(related, methodsOf(related), beanClass)) {
                problems.add(onInterface(related, related.getName()));
            }
            for (Method method : DeclaredTypes.methods(related)) {
                if (!isOnInterface(method)) {
                    findOverride(method, beanClass)
                            .ifPresent(other -> checkOverride(method, other, beanClass)
                                    .ifPresent(
                                            lost -> (doesRealWork(other, beanClass) ? errors : warnings).accept(lost)));
                } else if (!isRepeatedInBean(related, List.of(method), beanClass)) {
                    problems.add(onInterface(related, Problem.place(method)));
                }
            }
        }
        problems.addAll(checkServesRequests(beanClass.getName()));
        return problems;
    }

    /**
     * Returns whether the bean implements all these methods of an annotated interface with idempotent methods. The
     * annotation on the interface then only documents them. The implementation of a repository is generated, and does
     * not count.
     */
    private static boolean isRepeatedInBean(Class<?> type, List<Method> methods, Class<?> beanClass) {
        return !InterceptionCheck.isRepository(type)
                && !methods.isEmpty()
                && methods.stream()
                        .allMatch(method -> findOverride(method, beanClass)
                                .flatMap(other -> Binding.find(other, beanClass))
                                .isPresent());
    }

    private static List<Method> methodsOf(Class<?> type) {
        return DeclaredTypes.methodsInHierarchy(type)
                .filter(method -> Modifier.isPublic(method.getModifiers()) && !Modifier.isStatic(method.getModifiers()))
                .toList();
    }

    /**
     * Returns whether an override needs idempotency: it calls the overridden method, which then runs without its
     * interceptors, or it has a transaction. An alternative with code of its own is exempt, because it may be a mock.
     */
    private static boolean doesRealWork(Method overriding, Class<?> beanClass) {
        BeanMethod method = new BeanMethod(overriding, beanClass);
        boolean callsOverridden = method.code()
                .flatMap(code -> code.superCalls().stream())
                .anyMatch(called -> called.name().equals(overriding.getName()));
        boolean isAlternative = BeanMethod.annotations(beanClass).contains(Alternative.class.getName());
        return callsOverridden || (method.transaction().isTransactional() && !isAlternative);
    }

    /**
     * Reports a class whose class-level {@code @Idempotent} takes its key from the HTTP request, but which has no
     * JAX-RS resource method. Such an annotation applies only to resource methods, so it would have no effect.
     */
    private static List<Problem> checkServesRequests(String className) {
        List<BeanMethod> idempotent = idempotentMethods(className);
        if (!idempotent.isEmpty()
                && idempotent.stream()
                        .allMatch(method -> method.isExemptFromClassAnnotation() && !method.servesRequests())) {
            return List.of(new Problem(
                    Message.NOT_A_RESOURCE_METHOD,
                    className,
                    "the key comes from the HTTP request, but this class has no JAX-RS resource method; annotate"
                            + " the one that serves the request"));
        }
        return List.of();
    }

    /**
     * Returns the idempotent methods of the named class, or an empty list if the context class loader cannot load the
     * class.
     */
    public static List<BeanMethod> idempotentMethods(String className) {
        return Modules.load(className).map(BeanClassCheck::idempotentMethods).orElse(List.of());
    }

    /**
     * Returns the idempotent methods of the class, including inherited ones. The class may belong to any module of the
     * application.
     */
    public static List<BeanMethod> idempotentMethods(Class<?> beanClass) {
        return DeclaredTypes.methodsInHierarchy(beanClass)
                .filter(method -> isIdempotent(method, beanClass))
                .map(method -> new BeanMethod(method, beanClass))
                .toList();
    }

    private static boolean isIdempotent(Method method, Class<?> beanClass) {
        return Binding.find(method, beanClass)
                        .filter(found -> isMeant(method, found))
                        .isPresent()
                && findOverride(method, beanClass).isEmpty();
    }

    private static boolean isOnInterface(Method method) {
        return method.getDeclaringClass().isInterface() && Binding.on(method).isPresent();
    }

    private List<Problem> checkMethod(BeanMethod method) {
        Binding found = Binding.find(method.method(), method.beanClass()).orElseThrow();
        List<Problem> problems = new ArrayList<>();
        Definition definition = DefinitionReader.ofMethod(
                method.method(),
                found,
                DatasourceDeclarations.of(method),
                Configuration.current()::value,
                context.settings(),
                problems);
        problems.addAll(MethodCheck.problems(method, definition, context));
        return problems;
    }

    private static Problem onInterface(Class<?> type, String place) {
        if (InterceptionCheck.isRepository(type)) {
            // The annotated interface is a Jakarta Data repository, whose implementation the server generates. It needs
            // another message, because the usual advice is to move the annotation to the implementing class.
            return InterceptionCheck.onInterface(type);
        }
        return new Problem(
                Message.ANNOTATED_INTERFACE,
                place,
                "an annotation on an interface is not seen by every server; put it on the class that implements it");
    }

    /**
     * Returns whether the {@code @Idempotent} annotation that was found applies to this method. An annotation on the
     * method itself always does. An annotation on the class applies only to the business methods that other beans call.
     * It does not apply to lifecycle callbacks, or to protected methods, which are there for subclasses.
     */
    private static boolean isMeant(Method method, Binding found) {
        boolean interceptable = (method.getModifiers() & (Modifier.PRIVATE | Modifier.PROTECTED | Modifier.STATIC)) == 0
                && !MethodCheck.isNonBusinessMethod(method);
        boolean hasCode = !method.getDeclaringClass().isInterface() || (method.isDefault() && !found.isForRequests());
        return found.isOnMethod() || (interceptable && hasCode);
    }

    /**
     * Reports an overriding method that has lost the {@code @Idempotent} annotation of the method that it overrides. If
     * the overriding method is idempotent, it is checked separately like any other method.
     */
    private static Optional<Problem> checkOverride(Method method, Method overriding, Class<?> beanClass) {
        boolean lost = Binding.on(method).isPresent()
                && Binding.find(overriding, beanClass).isEmpty();
        if (lost) {
            return Optional.of(new Problem(
                    Message.UNANNOTATED_OVERRIDE,
                    Problem.place(overriding),
                    "overrides an @Idempotent method of "
                            + method.getDeclaringClass().getName() + " and would run without idempotency; annotate"
                            + " it too"));
        }
        return Optional.empty();
    }

    private static Optional<Method> findOverride(Method method, Class<?> beanClass) {
        if (Modifier.isPrivate(method.getModifiers()) || Modifier.isStatic(method.getModifiers())) {
            return Optional.empty();
        }
        return DeclaredTypes.superclasses(beanClass).stream()
                .takeWhile(type -> type != method.getDeclaringClass())
                .flatMap(type -> findOverride(method, DeclaredTypes.methods(type), type).stream())
                .findFirst();
    }

    private static Optional<Method> findOverride(Method method, List<Method> candidates, Class<?> type) {
        return candidates.stream()
                .filter(other -> other.getName().equals(method.getName()))
                .filter(other -> Arrays.equals(other.getParameterTypes(), method.getParameterTypes())
                        || overridesByABridge(method, other, type))
                .findFirst();
    }

    /**
     * Returns whether {@code other} overrides {@code method} through a bridge method. If a subclass binds a type
     * variable of its superclass, the overriding method has other parameter types than the overridden one.
     */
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
