// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.background;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.idempotent.internal.server.payara.GlassFish;
import io.idempotent.internal.server.payara.PayaraConnectionLists;
import io.idempotent.internal.support.settings.ServerLookup;

/**
 * Creates daemon threads for the library alone, so that no job of the application or the server can occupy them. A new
 * thread inherits no context from the request that happened to trigger its creation. Thread-safe.
 */
public final class DaemonThreads implements ThreadFactory {
    private static final String MANAGED = "java:comp/DefaultManagedThreadFactory";
    private static final int IDLE_SECONDS = 10;

    private final String name;
    private final ThreadFactory threads;

    /**
     * Creates a factory for unmanaged threads with the application's class loader, for work that needs no services of
     * the server.
     *
     * @param name the name of each thread, without the prefix {@code idempotent-}
     */
    public DaemonThreads(String name) {
        this(name, plain(Thread.currentThread().getContextClassLoader()));
    }

    private DaemonThreads(String name, ThreadFactory threads) {
        this.name = "idempotent-" + name;
        this.threads = threads;
    }

    /**
     * Creates a factory for threads that run transactions. Some servers complain whenever an unmanaged thread begins a
     * transaction. On those servers, the threads come from the managed thread factory.
     *
     * @param server looks up the managed thread factory
     * @param name the name of each thread, without the prefix {@code idempotent-}
     * @return a factory that may be used by the thread that starts the library, and by threads that the factory has
     *     created
     */
    public static DaemonThreads of(ServerLookup server, String name) {
        return server.jndi(ThreadFactory.class, MANAGED)
                .filter(GlassFish::needsManagedThreads)
                .map(managed -> new DaemonThreads(name, removingConnectionLists(managed, server)))
                .orElseGet(() -> new DaemonThreads(name));
    }

    private static ThreadFactory removingConnectionLists(ThreadFactory managed, ServerLookup server) {
        PayaraConnectionLists lists = PayaraConnectionLists.of(server);
        return task -> managed.newThread(lists.addRemoval(task));
    }

    private static ThreadFactory plain(ClassLoader application) {
        return task -> {
            Thread thread = new Thread(null, task, "", 0, false);
            thread.setContextClassLoader(application);
            return thread;
        };
    }

    @Override
    public Thread newThread(Runnable task) {
        Thread thread = threads.newThread(task);
        thread.setName(name);
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Creates an executor that starts a new thread whenever all its threads are busy.
     *
     * @return an executor whose threads end when they have been idle for a while, or when it is shut down
     */
    public ExecutorService unbounded() {
        return new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), this);
    }
}
