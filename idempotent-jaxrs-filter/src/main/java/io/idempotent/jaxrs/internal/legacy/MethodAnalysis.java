// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.legacy;

import java.lang.reflect.Method;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Guesses whether opaque providers depend on a resource method. It can miss that, so no ordinary retry relies on it. */
public final class MethodAnalysis {
    private final Shaping shaping;

    /**
     * Analyses a method.
     *
     * @param layers the classes of filters and interceptors
     * @param writers the classes of writers and context resolvers
     */
    public MethodAnalysis(Method method, Class<?> type, Stream<Class<?>> layers, Stream<Class<?>> writers) {
        this.shaping = Shaping.of(method, type, layers, writers);
    }

    /** Is called before the method runs. Afterwards, the result tells whether a provider depends on that run. */
    public BooleanSupplier watch() {
        return new StateSnapshot(shaping)::dependsOnMethod;
    }

    /** Returns the static thread-locals of the providers, also those behind the interfaces of beans. */
    public List<ThreadLocal<?>> threadLocals() {
        return shaping.threadLocals();
    }
}
