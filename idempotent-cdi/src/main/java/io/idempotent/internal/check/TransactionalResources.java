// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.lang.annotation.Retention;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.build.compatible.spi.BuildCompatibleExtension;
import jakarta.enterprise.inject.build.compatible.spi.ClassConfig;
import jakarta.enterprise.inject.build.compatible.spi.Enhancement;
import jakarta.enterprise.inject.build.compatible.spi.MethodConfig;
import jakarta.enterprise.inject.build.compatible.spi.SkipIfPortableExtensionPresent;
import jakarta.enterprise.inject.spi.AnnotatedConstructor;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.enterprise.lang.model.declarations.MethodInfo;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.inject.Inject;

import io.idempotent.Idempotent;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.Modules;

/**
 * Adds the binding {@link TransactionalResource} to the JAX-RS resource methods that run in a transaction. The
 * application has not asked for this binding, so it is never added where it could fail the deployment.
 */
public class TransactionalResources implements Extension {
    /** Creates the extension. Only the container calls this constructor. */
    public TransactionalResources() {
        // The extension has no state.
    }

    /**
     * Adds the binding on CDI Full, in all modules of an EAR. The annotation filter cannot name those of JAX-RS, which may
     * be absent. It matches every annotated class, because it also applies to meta-annotations.
     */
    void bind(@Observes @WithAnnotations(Retention.class) ProcessAnnotatedType<?> found) {
        Class<?> type = found.getAnnotatedType().getJavaClass();
        List<Method> methods = methodsOf(type).stream()
                .filter(method -> !Modifier.isFinal(method.getModifiers()))
                .toList();
        if (!methods.isEmpty() && allowsSubclass(found.getAnnotatedType())) {
            found.configureAnnotatedType()
                    .filterMethods(method -> methods.contains(method.getJavaMember()))
                    .forEach(method -> method.add(new Literal()));
        }
    }

    private static final class Literal extends AnnotationLiteral<TransactionalResource>
            implements TransactionalResource {
        private static final long serialVersionUID = 1L;
    }

    private static boolean allowsSubclass(AnnotatedType<?> type) {
        Class<?> javaClass = type.getJavaClass();
        if (Modifier.isFinal(javaClass.getModifiers()) || javaClass.isSealed()) {
            return false;
        }
        boolean hasInjectedConstructor =
                type.getConstructors().stream().anyMatch(constructor -> constructor.isAnnotationPresent(Inject.class));
        for (AnnotatedConstructor<?> constructor : type.getConstructors()) {
            boolean isUsedByContainer = hasInjectedConstructor
                    ? constructor.isAnnotationPresent(Inject.class)
                    : constructor.getParameters().isEmpty();
            if (isUsedByContainer
                    && Modifier.isPrivate(constructor.getJavaMember().getModifiers())) {
                return false;
            }
        }
        return true;
    }

    /**
     * Adds the binding on CDI Lite, as in Quarkus. CDI Full must skip this extension, because it would replace the metadata
     * of every class in order to call it. Methods that name CDI's language model belong here, because a server without
     * those types cannot inspect a portable extension that has them.
     */
    @SkipIfPortableExtensionPresent(TransactionalResources.class)
    public static class AtBuildTime implements BuildCompatibleExtension {
        /**
         * Adds the binding if the class is a transactional resource.
         *
         * @param config any discovered class
         */
        @Enhancement(types = Object.class, withSubtypes = true)
        public void bind(ClassConfig config) {
            Modules.load(config.info().name()).ifPresent(type -> bindBesideTransactional(config, type));
        }

        /**
         * On Quarkus, all subclasses share the annotations of an inherited method. So the binding goes beside
         * {@code @Transactional}, where it reaches only classes that are intercepted anyway.
         */
        private static void bindBesideTransactional(ClassConfig config, Class<?> type) {
            List<Method> methods = methodsOf(type);
            if (methods.isEmpty()) {
                return;
            }
            if (BeanMethod.annotations(type).contains(BeanMethod.TRANSACTIONAL)) {
                config.addAnnotation(TransactionalResource.class);
            } else {
                for (MethodConfig candidate : config.methods()) {
                    if (isTransactionalAmong(methods, candidate.info())
                            && !candidate.info().hasAnnotation(TransactionalResource.class)) {
                        candidate.addAnnotation(TransactionalResource.class);
                    }
                }
            }
        }

        private static boolean isTransactionalAmong(List<Method> methods, MethodInfo candidate) {
            return methods.stream()
                    .filter(method -> matches(candidate, method))
                    .anyMatch(method -> BeanMethod.annotations(method).contains(BeanMethod.TRANSACTIONAL));
        }

        /** An overload with the same modifiers matches, too. That is harmless, because it can be intercepted as well. */
        private static boolean matches(MethodInfo candidate, Method method) {
            return candidate.name().equals(method.getName())
                    && candidate.modifiers() == method.getModifiers()
                    && candidate
                            .declaringClass()
                            .name()
                            .equals(method.getDeclaringClass().getName());
        }
    }

    /** Returns the transactional resource methods of a concrete class, if its module uses this copy of the library. */
    private static List<Method> methodsOf(Class<?> type) {
        if (Modifier.isAbstract(type.getModifiers())
                || !Modules.annotationSeenBy(type).equals(Optional.of(Idempotent.class))) {
            return List.of();
        }
        try {
            List<Method> transactional = new ArrayList<>();
            for (Method method : type.getMethods()) {
                if (method.getDeclaringClass() == Object.class || Modifier.isStatic(method.getModifiers())) {
                    continue;
                }
                BeanMethod resolved = new BeanMethod(method, type).resolveBridge();
                if (resolved.transaction().isTransactional() && resolved.servesRequests()) {
                    transactional.add(resolved.method());
                }
            }
            return List.copyOf(transactional);
        } catch (LinkageError | TypeNotPresentException missingDependency) {
            // No JAX-RS runtime can inspect this class either, so it is not a resource.
            return List.of();
        }
    }
}
