// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

/**
 * Runs library code on server threads that belong to no application. It uses only standard APIs, so it works on every
 * server.
 */
public final class ForeignThreads {
    private ForeignThreads() {}

    /**
     * Runs a task with a context class loader that finds the CDI container and the configuration of this library's
     * application. Payara builds the OpenAPI document at the first request for it, on a thread that belongs to no
     * application.
     */
    @Workaround(product = "Payara", versions = "6.2025, 7.2026", test = "ServerSuite#openApiDocument")
    public static void inApplication(Runnable task) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        if (!seesLibrary(before)) {
            thread.setContextClassLoader(ForeignThreads.class.getClassLoader());
        }
        try {
            task.run();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static boolean seesLibrary(ClassLoader loader) {
        try {
            return Class.forName(ForeignThreads.class.getName(), false, loader) == ForeignThreads.class;
        } catch (ClassNotFoundException elsewhere) {
            return false;
        }
    }
}
