// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.platform;

import java.lang.annotation.Annotation;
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
            return Optional.ofNullable(
                    InvocationContext.class.getMethod("getInterceptorBindings").invoke(invocation));
        } catch (ReflectiveOperationException beforeInterceptors22) {
            return Optional.empty();
        }
    }
}
