// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.types;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Caches one value per class, without keeping an undeployed application in memory. The value for an application class
 * is stored in a {@link ClassValue}, and is collected with that class. The value for a class of the JDK or the server
 * is stored in a map here, because such a class outlives the application and would retain it through the value.
 *
 * @param <T> the type of the cached values
 */
public final class PerClass<T> {
    private final Map<Class<?>, T> ofThePlatform = new ConcurrentHashMap<>();
    private final Function<Class<?>, T> reading;
    private final ClassValue<T> ofOthers = new ClassValue<>() {
        @Override
        protected T computeValue(Class<?> type) {
            return reading.apply(type);
        }
    };

    /**
     * Creates an empty cache.
     *
     * @param reading computes the value for a class
     */
    public PerClass(Function<Class<?>, T> reading) {
        this.reading = reading;
    }

    /**
     * Returns the value for a class, and computes it on first use.
     *
     * @param type the class
     * @return the cached value
     */
    public T get(Class<?> type) {
        return isOfThePlatform(type) ? ofThePlatform.computeIfAbsent(type, reading) : ofOthers.get(type);
    }

    /**
     * Returns whether a class is treated as belonging to the JDK or the server. That is assumed if another class loader
     * than this library's has loaded the class. An application's own classes normally have the same loader as the
     * libraries that it bundles, including this one.
     */
    @SuppressWarnings("ReferenceEquality") // A class loader equals only itself.
    private static boolean isOfThePlatform(Class<?> type) {
        return type.getClassLoader() != PerClass.class.getClassLoader();
    }
}
