// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.types;

/** Distinguishes the JDK's classes from those of the application and its libraries. */
public final class JdkClasses {
    private JdkClasses() {}

    /**
     * Returns whether a class belongs to the JDK. That includes primitive types, and arrays of JDK classes or primitive
     * types.
     */
    @SuppressWarnings("ReferenceEquality") // A class loader equals only itself.
    public static boolean contains(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null || loader == ClassLoader.getPlatformClassLoader();
    }
}
