// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.payara;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

/**
 * Carries the application's class loader to the thread that completes a stage. GlassFish finds the CDI container by the
 * context class loader, so on a thread of the common pool it could call no bean, and the outcome could not be stored.
 *
 * <p>Products: GlassFish 8.0. Tests: {@code ContextLoaderTest}, {@code GlassFishIT}.
 */
public final class ContextLoader {
    private ContextLoader() {}

    /** Returns a stage with the same outcome, whose actions run with the context class loader of the calling thread. */
    public static CompletionStage<@Nullable Object> carriedInto(CompletionStage<?> stage) {
        ClassLoader application = Thread.currentThread().getContextClassLoader();
        CompletableFuture<@Nullable Object> next = new CompletableFuture<>();
        stage.whenComplete((result, failure) -> {
            ClassLoader before = Thread.currentThread().getContextClassLoader();
            trySet(application);
            try {
                if (failure == null) {
                    next.complete(result);
                } else {
                    next.completeExceptionally(failure);
                }
            } finally {
                trySet(before);
            }
        });
        return next;
    }

    /** The JDK's own threads, such as those of asynchronous channels, accept no class loader. */
    private static void trySet(@Nullable ClassLoader loader) {
        try {
            Thread.currentThread().setContextClassLoader(loader);
        } catch (SecurityException threadOfTheJdk) {
            // The stage must complete all the same, and only GlassFish needs the loader.
        }
    }
}
