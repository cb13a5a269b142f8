// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.legacy;

import java.lang.reflect.Method;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Guesses whether a resource method sets state that JAX-RS providers read when they write the response, such as a
 * thread-local that selects the visible fields. A replay skips the method, so that state would be missing. The guess
 * can miss a dependency, so no ordinary retry relies on it.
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
     * Takes a snapshot of the providers' state, and must be called before the method runs. After the method has run,
     * the returned supplier reports whether a provider depends on that run.
     */
    public BooleanSupplier watch() {
        return new StateSnapshot(shaping)::dependsOnMethod;
    }

    /**
     * Returns the static thread-locals that the providers use, including those that they reach through the interfaces
     * of beans.
     */
    public List<ThreadLocal<?>> threadLocals() {
        return shaping.threadLocals();
    }
}
