// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.Optional;

import org.jspecify.annotations.Nullable;

/** Looks up beans and JNDI resources. */
public interface ServerLookup {

    /**
     * Returns whether an optional dependency is on the class path. If it is not, callers must not load any class that
     * refers to it.
     *
     * @param name the fully qualified name of a class of that dependency
     * @return whether the class exists
     */
    static boolean hasClass(String name) {
        return findClass(name).isPresent();
    }

    /** Returns a class that the library itself can see. */
    static Optional<Class<?>> findClass(String name) {
        return findClass(name, ServerLookup.class.getClassLoader());
    }

    /** Returns the class without initializing it, unless it or one of its supertypes is missing. */
    static Optional<Class<?>> findClass(String name, @Nullable ClassLoader loader) {
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError absent) {
            return Optional.empty();
        }
    }

    /**
     * Returns the bean that an injection point of this type without qualifiers would get. If there is none, it returns
     * the only bean of the type, whatever its qualifiers.
     *
     * @param type the class of the bean type
     * @param <T> the bean type
     * @return the bean; empty if there is none
     * @throws IllegalStateException if there are several beans to choose from
     */
    <T> Optional<T> bean(Class<T> type);

    /**
     * Returns the bean with the given type and name.
     *
     * @param type the class of the bean type
     * @param name the bean's {@code @Named} value
     * @param <T> the bean type
     * @return the bean; empty if there is none
     */
    <T> Optional<T> bean(Class<T> type, String name);

    /**
     * Looks up a resource in JNDI.
     *
     * @param type the expected class of the resource
     * @param name the full JNDI name
     * @param <T> the type of the resource
     * @return the resource; empty if JNDI is not available, the name is not bound, or the bound object has another type
     */
    <T> Optional<T> jndi(Class<T> type, String name);

    /** Returns whether there is a bean of this type, or several, with any qualifier. It creates no instance. */
    boolean has(Class<?> type);

    /** Returns whether the container already has an instance of the bean that {@link #bean(Class)} finds. */
    boolean hasInstance(Class<?> type);
}
