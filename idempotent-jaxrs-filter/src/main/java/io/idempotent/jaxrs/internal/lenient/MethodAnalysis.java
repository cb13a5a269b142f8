// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.lenient;

import java.lang.reflect.Method;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Guesses whether a resource method sets state that JAX-RS providers read when they write the response, such as a
 * thread-local that selects the visible fields. A replay skips the method, so that state would be missing. The guess
 * can miss a dependency. So an ordinary retry, from the same caller after a request that completed normally, does not
 * rely on the guess.
 */
public final class MethodAnalysis {
    private final Shaping shaping;

    /**
     * Analyzes a resource method together with the providers that process its response.
     *
     * @param layers the classes of the filters and interceptors
     * @param writers the classes of the message body writers and context resolvers
     */
    public MethodAnalysis(Method method, Class<?> type, Stream<Class<?>> layers, Stream<Class<?>> writers) {
        this.shaping = Shaping.of(method, type, layers, writers);
    }

    /**
     * Records the thread-locals and request-scoped beans that the JAX-RS providers use. Call this before the resource
     * method runs. Afterwards, the returned supplier reports whether the method may have changed state that a provider
     * reads.
     */
    public BooleanSupplier watch() {
        return new StateSnapshot(shaping)::dependsOnMethod;
    }

    /**
     * Returns the static thread-locals that the JAX-RS providers use. This includes the thread-locals of beans that a
     * provider calls through an interface.
     */
    public List<ThreadLocal<?>> threadLocals() {
        return shaping.threadLocals();
    }
}
