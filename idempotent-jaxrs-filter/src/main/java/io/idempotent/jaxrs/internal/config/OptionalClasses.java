// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.config;

import java.util.Optional;

/** Finds a class that may be missing, such as one of the core jar or of a particular runtime. */
public final class OptionalClasses {
    private OptionalClasses() {}

    /** Returns the class as the neighbour's class loader sees it, without initializing it. */
    public static Optional<Class<?>> find(String name, Class<?> neighbour) {
        try {
            return Optional.of(Class.forName(name, false, neighbour.getClassLoader()));
        } catch (ClassNotFoundException | LinkageError absent) {
            return Optional.empty();
        }
    }
}
