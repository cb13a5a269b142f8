// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.lenient;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;

import io.idempotent.jaxrs.internal.provider.EntityGraph;
import org.jspecify.annotations.Nullable;

/**
 * Records the state that the JAX-RS providers use before the resource method runs, to compare it afterwards. The
 * comparison reveals changes that the class file analysis of {@link SharedState} cannot find, for example if a CDI
 * observer selects a JSON view.
 */
final class StateSnapshot {
    private final Shaping shaping;
    private final Thread thread = Thread.currentThread();
    private final List<@Nullable Object> before;

    StateSnapshot(Shaping shaping) {
        this.shaping = shaping;
        this.before = readValues(shaping);
    }

    /**
     * Returns whether the resource method may have set state that the providers read. Call this after the method has
     * returned. The values before and after the method are compared only on the thread that took the snapshot. On any
     * other thread, the result comes from the analysis of class files alone.
     */
    boolean dependsOnMethod() {
        return shaping.dependsOnMethod()
                || (thread.equals(Thread.currentThread()) && !before.equals(readValues(shaping)));
    }

    private static List<@Nullable Object> readValues(Shaping shaping) {
        List<@Nullable Object> values = new ArrayList<>();
        for (ThreadLocal<?> local : shaping.threadLocals()) {
            Object value = local.get();
            values.add(copy(value));
            if (value != null) {
                addFields(value, value.getClass(), values);
            }
        }
        for (Bean<?> bean : shaping.beans()) {
            Object instance = findInstance(bean);
            if (instance != null) {
                addFields(instance, bean.getBeanClass(), values);
            }
        }
        return values;
    }

    private static @Nullable Object findInstance(Bean<?> bean) {
        try {
            return CDI.current()
                    .getBeanContainer()
                    .getContext(RequestScoped.class)
                    .get(bean);
        } catch (ContextNotActiveException ended) {
            return null;
        }
    }

    private static void addFields(Object owner, Class<?> type, List<@Nullable Object> values) {
        EntityGraph.fields(type)
                .filter(field -> !field.isAnnotationPresent(Inject.class))
                .forEach(field -> values.add(copy(EntityGraph.read(field, owner))));
    }

    /**
     * Copies a JDK collection or map, so that later changes to it are noticed, and returns any other value as it is.
     * JPA collections are not copied, because reading them would load their relations.
     */
    private static @Nullable Object copy(@Nullable Object value) {
        if (value == null || !EntityGraph.isOfJdk(value.getClass())) {
            return value;
        }
        if (value instanceof Collection<?> collection) {
            return new ArrayList<>(collection);
        }
        return value instanceof Map<?, ?> map ? new HashMap<>(map) : value;
    }
}
