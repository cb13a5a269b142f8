// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.quarkus;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;

import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.support.settings.Warnings;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks in the caller's Vert.x context, and reads that context's data. This is the only class that refers to
 * Vert.x, which is optional.
 *
 * <p>Products: Quarkus 3.33, Vert.x 4.5 and 5.2. Tests: {@code ReactiveCallsTest}, {@code ChangedProductsTest}.
 */
final class VertxContexts {
    private static final String CONTEXT_OF_4 = "io.vertx.core.impl.ContextInternal";
    private static final AtomicReference<@Nullable LocalsReader> READER = new AtomicReference<>();

    private VertxContexts() {}

    static Optional<CallersLoop> currentLoop() {
        Context context = Context.isOnEventLoopThread() ? Vertx.currentContext() : null;
        return context == null
                ? Optional.empty()
                : Optional.of(new CallersLoop(task -> runOnLoop(context, task), task -> runOnWorker(context, task)));
    }

    private static void runOnLoop(Context context, Runnable task) {
        try {
            context.runOnContext(nothing -> task.run());
        } catch (RejectedExecutionException stopped) {
            // The event loop has stopped and rejects the task, so run it on the current thread. The task may be the one
            // that ends an attempt, whose lease would otherwise go on being renewed.
            task.run();
        }
    }

    /**
     * Runs the task on a worker thread. The tasks are unordered, so that a waiting duplicate does not hold up the other
     * calls of the same Vert.x context.
     */
    private static void runOnWorker(Context context, Runnable task) {
        context.executeBlocking(
                        () -> {
                            task.run();
                            return true;
                        },
                        false)
                .onFailure(failure -> Warnings.log(
                        new Problem(
                                Message.BACKGROUND_WORK_FAILED, "background work", "A task on a worker thread failed."),
                        failure));
    }

    /**
     * Returns the maps with the request-local values of the current Vert.x context. This uses internal methods, because
     * Vert.x has no public API that lists them.
     */
    static List<Map<?, ?>> locals() throws ReflectiveOperationException {
        if (Vertx.currentContext() == null) {
            return List.of();
        }
        LocalsReader known = READER.get();
        if (known == null) {
            known = ServerLookup.hasClass(CONTEXT_OF_4) ? readerOfVertx4() : readerOfVertx5();
            READER.set(known);
        }
        return known.read();
    }

    private static LocalsReader readerOfVertx4() throws ReflectiveOperationException {
        Method data = Class.forName(CONTEXT_OF_4).getMethod("localContextData");
        return () -> List.of((Map<?, ?>) data.invoke(Vertx.currentContext()));
    }

    /** In Vert.x 5, each library registers a typed key. Hibernate Reactive and Quarkus store a map under theirs. */
    private static LocalsReader readerOfVertx5() throws ReflectiveOperationException {
        Method keys = Class.forName("io.vertx.core.internal.VertxInternal").getMethod("contextLocals");
        Method value =
                Context.class.getMethod("getLocal", Class.forName("io.vertx.core.spi.context.storage.ContextLocal"));
        return () -> {
            Context context = Vertx.currentContext();
            List<Map<?, ?>> maps = new ArrayList<>();
            for (Object key : (List<?>) keys.invoke(context.owner())) {
                if (value.invoke(context, key) instanceof ConcurrentMap<?, ?> map) {
                    maps.add(map);
                }
            }
            return maps;
        };
    }

    /** Reads the current context's locals with methods that have been looked up once. */
    private interface LocalsReader {
        List<Map<?, ?>> read() throws ReflectiveOperationException;
    }
}
