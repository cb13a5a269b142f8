// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.enterprise.inject.spi.BeanContainer;
import jakarta.interceptor.Interceptors;
import jakarta.interceptor.InvocationContext;

import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.server.InvocationBindings;
import io.idempotent.internal.server.ServerNames;
import io.idempotent.internal.server.ejb.EjbDescriptor;
import io.idempotent.internal.support.types.DeclaredTypes;

/**
 * Finds the interceptors that run outside {@link InsideInterceptor}. They get a result after the library has stored it,
 * so they can still change it or withhold it from the caller.
 */
final class OuterInterceptors {
    private static final List<Class<?>> OURS = List.of(OutsideInterceptor.class, ResourceInterceptor.class);

    private OuterInterceptors() {}

    /**
     * Returns the method's outer interceptors, without the library's own. If they are not all known, the bean class
     * stands for them.
     */
    static List<Class<?>> list(BeanMethod method, BeanContainer container) {
        List<Annotation> bindings = method.nearestAnnotations().stream()
                .filter(annotation -> !(annotation instanceof Interceptors))
                .toList();
        List<Class<?>> bound = find(method, bindings, container).orElse(List.of(method.beanClass()));
        return Stream.concat(listNamed(method), bound.stream())
                .filter(interceptor -> !OURS.contains(interceptor))
                .distinct()
                .toList();
    }

    /** Returns the classes that {@code @Interceptors} names. They run before all interceptors that have a binding. */
    private static Stream<Class<?>> listNamed(BeanMethod method) {
        return Stream.concat(Stream.of(method.method()), DeclaredTypes.superclasses(method.beanClass()).stream())
                .flatMap(place -> Stream.ofNullable(place.getAnnotation(Interceptors.class)))
                .flatMap(named -> Stream.<Class<?>>of(named.value()));
    }

    /**
     * Returns a test of whether an interceptor other than that of {@code @Transactional} may run between
     * {@link OutsideInterceptor} and {@link InsideInterceptor}, as {@code @Retry} does at the priority 180. It could run
     * the method again after a rollback. The invocation is read now, because a server may clear it before that rollback.
     */
    static BooleanSupplier createRetryTest(InvocationContext invocation, Supplier<BeanContainer> container) {
        Method method = invocation.getMethod();
        Class<?> beanClass = invocation.getTarget().getClass();
        List<Annotation> bindings = InvocationBindings.of(invocation).toList();
        return () -> mayRetryTransaction(new BeanMethod(method, beanClass), bindings, container.get());
    }

    private static boolean mayRetryTransaction(BeanMethod method, List<Annotation> bindings, BeanContainer container) {
        Map<Class<?>, Annotation> annotations = new LinkedHashMap<>();
        Stream.concat(method.nearestAnnotations().stream(), bindings.stream())
                .forEach(annotation -> annotations.putIfAbsent(annotation.annotationType(), annotation));
        boolean isTransactional = InterceptorOrder.findTransactional(container)
                .filter(transactional -> annotations.containsKey(transactional.annotationType()))
                .isPresent();
        List<Class<?>> outer =
                find(method, List.copyOf(annotations.values()), container).orElse(List.of());
        return hasOtherInterceptor(outer, isTransactional);
    }

    /** Returns whether another interceptor encloses the transactions that the library begins for a builder. */
    static boolean mayRetryEveryTransaction(BeanContainer container) {
        List<Class<?>> outer = InterceptorOrder.resolveOrder(container).stream()
                .takeWhile(interceptor -> interceptor != InsideInterceptor.class)
                .toList();
        // No interceptor of the library encloses a builder's transaction, so one with any earlier priority counts.
        return countOthers(outer) > 1;
    }

    private static boolean hasOtherInterceptor(List<Class<?>> outer, boolean isTransactional) {
        int outside = outer.indexOf(OutsideInterceptor.class);
        return outside < 0 || countOthers(outer.subList(outside, outer.size())) > (isTransactional ? 1 : 0);
    }

    private static long countOthers(List<Class<?>> interceptors) {
        return interceptors.stream()
                .filter(interceptor ->
                        !OURS.contains(interceptor) && !ServerNames.isBesideTransactionInterceptor(interceptor))
                .distinct() // Weld can report an interceptor twice.
                .count();
    }

    /** Returns the outer interceptors in their order, or empty if they are not all known. */
    private static Optional<List<Class<?>>> find(
            BeanMethod method, List<Annotation> annotations, BeanContainer container) {
        // CDI does not report the interceptors of @Interceptors and of an ejb-jar.xml.
        if (annotations.stream().anyMatch(Interceptors.class::isInstance)
                || (BeanMethod.isEjb(method.beanClass())
                        && EjbDescriptor.of(method.beanClass()).mayBindInterceptors())) {
            return Optional.empty();
        }
        try {
            Annotation[] bindings = annotations.stream()
                    .filter(annotation -> container.isInterceptorBinding(annotation.annotationType()))
                    .toArray(Annotation[]::new);
            Stream<Class<?>> outer = InterceptorOrder.resolved(container, bindings).stream()
                    .takeWhile(interceptor -> interceptor != InsideInterceptor.class);
            // In an EAR, the library may not see the interceptor of a binding. The binding then stands for it.
            Stream<Class<?>> unseen = Stream.of(bindings)
                    .filter(binding ->
                            InterceptorOrder.resolved(container, binding).isEmpty())
                    .map(Annotation::annotationType);
            return Optional.of(Stream.concat(outer, unseen).toList());
        } catch (RuntimeException unresolvable) {
            return Optional.empty();
        }
    }
}
