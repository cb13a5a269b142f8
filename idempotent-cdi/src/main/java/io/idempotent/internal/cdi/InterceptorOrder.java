// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

import jakarta.enterprise.inject.spi.BeanContainer;
import jakarta.enterprise.inject.spi.InterceptionType;
import jakarta.enterprise.inject.spi.Interceptor;

import io.idempotent.Idempotent;
import io.idempotent.internal.server.ServerNames;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.tx.ContainerTransactions;

/**
 * Checks that the library's three interceptors are enabled, and that {@code @Transactional} runs between the outer and
 * the inner one. A disabled interceptor would leave methods unintercepted without a warning. A misplaced interceptor
 * would record a success that does not commit.
 */
final class InterceptorOrder {
    private static final String PLACE = "interceptors";
    private static final List<Class<?>> OURS =
            List.of(OutsideInterceptor.class, InsideInterceptor.class, MethodInterceptor.class);

    private InterceptorOrder() {}

    static List<Problem> problems(BeanContainer container) {
        return problems(resolveOrder(container));
    }

    /**
     * Returns the interceptors, in order, that the container would run around an idempotent and transactional method.
     */
    static List<Class<?>> resolveOrder(BeanContainer container) {
        Annotation idempotent = OutsideInterceptor.class.getAnnotation(Idempotent.class);
        Optional<Annotation> transactional = findTransactional(container);
        try {
            return transactional.isPresent()
                    ? resolved(container, idempotent, transactional.get())
                    : resolved(container, idempotent);
        } catch (IllegalArgumentException unknown) {
            // ArC accepts @Transactional as a binding, but cannot resolve it if the application has no transaction
            // support.
            return resolved(container, idempotent);
        }
    }

    static List<Class<?>> resolved(BeanContainer container, Annotation... bindings) {
        return container.resolveInterceptors(InterceptionType.AROUND_INVOKE, bindings).stream()
                .<Class<?>>map(Interceptor::getBeanClass)
                .toList();
    }

    /**
     * Returns an instance of {@code @Transactional}, taken from a method of {@link ContainerTransactions}. Returns
     * empty if the server has no transactions.
     */
    static Optional<Annotation> findTransactional(BeanContainer container) {
        try {
            Method method = ContainerTransactions.class.getMethod("required", Callable.class);
            return Arrays.stream(method.getAnnotations())
                    .filter(annotation -> container.isInterceptorBinding(annotation.annotationType()))
                    .findFirst();
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    static List<Problem> problems(List<Class<?>> resolved) {
        Optional<Class<?>> missing =
                OURS.stream().filter(one -> !resolved.contains(one)).findFirst();
        if (missing.isPresent()) {
            String text = missing.get().getName() + " is not enabled; do not exclude or veto this library's beans";
            return List.of(new Problem(Message.INTERCEPTOR_DISABLED, PLACE, text));
        }
        int outside = resolved.indexOf(OutsideInterceptor.class);
        int inside = resolved.indexOf(InsideInterceptor.class);
        // The application may bind interceptors of its own to @Transactional, with similar names. So it is enough that
        // one of the candidates is in the right place.
        int[] candidates = IntStream.range(0, resolved.size())
                .filter(index -> ServerNames.isTransactionInterceptor(resolved.get(index)))
                .toArray();
        boolean around = outside < inside
                && inside < resolved.indexOf(MethodInterceptor.class)
                && (candidates.length == 0
                        || IntStream.of(candidates).anyMatch(index -> outside < index && index < inside));
        return around
                ? List.of()
                : List.of(new Problem(Message.INTERCEPTOR_ORDER, PLACE, describeWrongOrder(resolved)));
    }

    private static String describeWrongOrder(List<Class<?>> resolved) {
        return "the @Transactional interceptor must run between OutsideInterceptor and InsideInterceptor, but the order"
                + " is "
                + resolved.stream().map(Class::getSimpleName).toList()
                + "; leave the priorities of @Transactional and of this library as they are";
    }
}
