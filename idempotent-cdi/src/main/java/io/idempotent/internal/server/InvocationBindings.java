// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

import jakarta.interceptor.InvocationContext;

/**
 * Reads the interceptor bindings that the container applies to a call. Unlike reflection, the container also reports
 * those that an extension has added. Jakarta EE 11 has a standard method for this, and EE 10 only the products' context data.
 *
 * <p>Products: Weld 5.1, ArC 3.33. Test: {@code RetriedLockTest}.
 */
public final class InvocationBindings {
    private static final Optional<Method> STANDARD = Stream.of(InvocationContext.class.getMethods())
            .filter(method -> method.getName().equals("getInterceptorBindings") && method.getParameterCount() == 0)
            .findFirst();

    private InvocationBindings() {}

    /** Returns no bindings if the container reports none. */
    public static Stream<Annotation> of(InvocationContext invocation) {
        Stream<Object> ofProducts = Stream.of(
                        "org.jboss.weld.interceptor.bindings", "io.quarkus.arc.interceptorBindings")
                .map(invocation.getContextData()::get);
        return Stream.concat(askStandardMethod(invocation).stream(), ofProducts)
                .flatMap(value -> value instanceof Collection<?> bindings ? bindings.stream() : Stream.empty())
                .filter(Annotation.class::isInstance)
                .map(Annotation.class::cast)
                .distinct();
    }

    private static Optional<Object> askStandardMethod(InvocationContext invocation) {
        try {
            return STANDARD.isPresent() ? Optional.ofNullable(STANDARD.get().invoke(invocation)) : Optional.empty();
        } catch (ReflectiveOperationException notImplemented) {
            return Optional.empty();
        }
    }
}
