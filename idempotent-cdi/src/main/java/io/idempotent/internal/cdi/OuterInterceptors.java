// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.lang.annotation.Annotation;
import java.util.List;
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

    private OuterInterceptors() {}

    /** Returns whether all outer interceptors of the method are known, and are harmless or the library's own. */
    static boolean areHarmless(BeanMethod method, BeanContainer container, Predicate<Class<?>> isHarmless) {
        return areHarmless(method, container, first -> true, isHarmless);
    }

    /**
     * Returns whether another interceptor may run between {@link OutsideInterceptor} and the method's transaction, as
     * {@code @Retry} does at the priority 180. It could run the method again after a rollback.
     */
    static boolean mayRetryTransaction(BeanMethod method, BeanContainer container) {
        return !areHarmless(method, container, OutsideInterceptor.class::equals, ServerNames::isTransactionInterceptor);
    }

    /** Examines the interceptors from the one that {@code isFirst} accepts. */
    private static boolean areHarmless(
            BeanMethod method, BeanContainer container, Predicate<Class<?>> isFirst, Predicate<Class<?>> isHarmless) {
        List<Annotation> annotations = method.nearestAnnotations();
        // CDI does not report the interceptors of @Interceptors and of an ejb-jar.xml.
        if (annotations.stream().anyMatch(Interceptors.class::isInstance)
                || (BeanMethod.isEjb(method.beanClass()) && EjbDescriptor.mayExist(method.beanClass()))) {
            return false;
        }
        try {
            Annotation[] bindings = annotations.stream()
                    .filter(annotation -> container.isInterceptorBinding(annotation.annotationType()))
                    .toArray(Annotation[]::new);
            Stream<Class<?>> outer = InterceptorOrder.resolved(container, bindings).stream()
                    .dropWhile(isFirst.negate())
                    .takeWhile(interceptor -> interceptor != InsideInterceptor.class)
                    .filter(interceptor -> !OURS.contains(interceptor));
            // In an EAR, the library may not see the interceptor of a binding. The binding then stands for it.
            Stream<Class<?>> unseen = Stream.of(bindings)
                    .filter(binding ->
                            InterceptorOrder.resolved(container, binding).isEmpty())
                    .map(Annotation::annotationType);
            return Stream.concat(outer, unseen).allMatch(isHarmless);
        } catch (RuntimeException unresolvable) {
            return false;
        }
    }
}
