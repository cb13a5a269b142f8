// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

import io.idempotent.internal.server.payara.GlassFish;
import io.idempotent.internal.support.settings.ServerLookup;

/**
 * Lets background tasks resolve the application's JNDI names, so that the container can inject the {@code @Resource}
 * fields of the beans that they call. WildFly's managed executor is not enough, because it passes on the context of the
 * submitting thread, and the library's own threads have none. Thread-safe.
 *
 * <p>Products: WildFly 39, Payara 7.2026. Tests: {@code NamingContextTest}, {@code ApplicationBeansIT}, {@code OutboxIT}.
 */
public final class NamingContext {
    /** Leaves the context of each thread as it is. */
    public static final NamingContext NONE = new NamingContext(Runnable::run);

    /** The packages of WildFly's context service. Payara and Open Liberty inject resources without this workaround. */
    private static final List<String> PACKAGES = List.of("org.jboss.", "org.wildfly.");

    private static final String SERVICE = "java:comp/DefaultContextService";

    private final Executor inContext;

    NamingContext(Executor inContext) {
        this.inContext = inContext;
    }

    /** Captures the calling thread's context on WildFly. It includes the user, so do not call this in a request. */
    public static NamingContext capture(ServerLookup server) {
        return server.jndi(Object.class, SERVICE)
                .filter(service -> PACKAGES.stream().anyMatch(service.getClass().getName()::startsWith))
                .map(NamingContext::captureWith)
                .orElse(NONE);
    }

    /**
     * Captures the context for the library's own threads, on each server where those are unmanaged. Payara and GlassFish
     * must not get here: all threads in one captured context would share its transaction and its connections.
     */
    public static NamingContext captureForOwnThreads(ServerLookup server) {
        return server.jndi(Object.class, SERVICE)
                .filter(_ -> !GlassFish.isGlassFishOrPayara(server))
                .map(NamingContext::captureWith)
                .orElse(NONE);
    }

    /** Uses reflection, because the library does not depend on Jakarta Concurrency. */
    private static NamingContext captureWith(Object service) {
        try {
            return new NamingContext((Executor) Class.forName("jakarta.enterprise.concurrent.ContextService")
                    .getMethod("createContextualProxy", Object.class, Class.class)
                    .invoke(service, NONE.inContext, Executor.class));
        } catch (ReflectiveOperationException unusable) {
            // Most tasks need no JNDI name. One that does will fail, and its failure is logged.
            return NONE;
        }
    }

    /** Returns an executor that runs each task on the given threads, in this context. */
    public Executor around(Executor threads) {
        return task -> threads.execute(() -> run(task));
    }

    /** Runs a task on the calling thread, in this context. */
    public void run(Runnable task) {
        AtomicBoolean hasStarted = new AtomicBoolean();
        try {
            inContext.execute(() -> {
                hasStarted.set(true);
                task.run();
            });
        } catch (RuntimeException failure) {
            if (hasStarted.get()) {
                throw failure;
            }
            // A server may withhold the context while the application starts or stops. The task must still run, because
            // its next run and the shutdown both wait for its end.
            task.run();
        }
    }
}
