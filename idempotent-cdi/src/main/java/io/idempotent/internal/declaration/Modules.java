// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.declaration;

import java.util.Optional;
import java.util.function.Supplier;

import io.idempotent.Idempotent;
import io.idempotent.internal.support.settings.ServerLookup;
import org.jspecify.annotations.Nullable;

/**
 * Loads classes and runs code in the modules of an EAR, each of which has its own class loader. The thread's context
 * class loader determines which module's classes and configuration are visible.
 */
public final class Modules {
    private Modules() {}

    /**
     * Runs the work with a context class loader that can load the given class. That is the current context class loader
     * if possible, and otherwise the class's own loader.
     */
    public static <T> T seeing(Class<?> type, Supplier<T> work) {
        return load(type.getName()).equals(Optional.of(type)) ? work.get() : in(type.getClassLoader(), work);
    }

    /** Runs the work with the module's class loader as the thread's context class loader. */
    public static <T> T in(ClassLoader module, Supplier<T> work) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(module);
        try {
            return work.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Returns a class that the thread's context class loader can see. */
    public static Optional<Class<?>> load(String className) {
        return load(className, Thread.currentThread().getContextClassLoader());
    }

    public static Optional<Class<?>> load(String className, @Nullable ClassLoader module) {
        return ServerLookup.findClass(className, module);
    }

    /**
     * Returns the {@code Idempotent} annotation class that the class loader of the given class finds. It may belong to
     * this copy of the library or to another copy. The result is empty if that loader cannot see the library.
     */
    public static Optional<Class<?>> annotationSeenBy(Class<?> type) {
        return load(Idempotent.class.getName(), type.getClassLoader());
    }
}
