// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

import jakarta.enterprise.inject.spi.BeanContainer;
import jakarta.interceptor.Interceptors;

import io.idempotent.internal.cdi.check.BeanMethod;
import io.idempotent.internal.support.platform.EjbDescriptor;
import io.idempotent.internal.support.platform.ServerNames;

/**
 * Finds the interceptors that run outside {@link InsideInterceptor}. They get a result after the library has stored it,
 * so they can still change it or withhold it from the caller.
 */
final class OuterInterceptors {
    private static final List<Class<?>> OURS = List.of(OutsideInterceptor.class, ResourceInterceptor.class);

    private static final String TRANSACTIONAL = "jakarta.transaction.Transactional";

    private OuterInterceptors() {}

    /** Returns whether all outer interceptors of the method are known, and are harmless or the library's own. */
    static boolean areHarmless(BeanMethod method, BeanContainer container, Predicate<Class<?>> isHarmless) {
        return find(method, container)
                .filter(outer -> outer.stream().allMatch(one -> OURS.contains(one) || isHarmless.test(one)))
                .isPresent();
    }

    /**
     * Returns whether an interceptor other than that of {@code @Transactional} may run between {@link OutsideInterceptor}
     * and {@link InsideInterceptor}, as {@code @Retry} does at the priority 180. It could run the method again after a
     * rollback.
     */
    static boolean mayRetryTransaction(BeanMethod method, BeanContainer container) {
        List<Class<?>> outer = find(method, container).orElse(List.of());
        long between = outer.stream()
                .skip(outer.indexOf(OutsideInterceptor.class) + 1L)
                .filter(interceptor ->
                        !OURS.contains(interceptor) && !ServerNames.isBesideTransactionInterceptor(interceptor))
                .distinct() // Weld can report an interceptor twice.
                .count();
        boolean isTransactional = method.nearestAnnotations().stream()
                .anyMatch(annotation -> annotation.annotationType().getName().equals(TRANSACTIONAL));
        return !outer.contains(OutsideInterceptor.class) || between > (isTransactional ? 1 : 0);
    }

    /** Returns the outer interceptors in their order, or empty if they are not all known. */
    private static Optional<List<Class<?>>> find(BeanMethod method, BeanContainer container) {
        List<Annotation> annotations = method.nearestAnnotations();
        // CDI does not report the interceptors of @Interceptors and of an ejb-jar.xml.
        if (annotations.stream().anyMatch(Interceptors.class::isInstance)
                || (BeanMethod.isEjb(method.beanClass()) && EjbDescriptor.mayExist(method.beanClass()))) {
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
