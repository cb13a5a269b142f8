// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.payara;

import java.util.Optional;

import io.idempotent.internal.support.settings.ServerLookup;

/**
 * Removes the lists of open connections that Payara and GlassFish create for the library's work. These servers create
 * one when a managed thread or the startup of CDI uses a datasource, and never remove it. Its key holds the thread or the
 * bean manager, and so keeps an undeployed application in memory. On other servers this class does nothing.
 *
 * <p>Products: Payara 7.2026, GlassFish 8.0. Test: {@code RedeployIT}.
 */
public final class PayaraConnectionLists {
    private final Optional<PayaraApi> api;

    private PayaraConnectionLists(Optional<PayaraApi> api) {
        this.api = api;
    }

    public static PayaraConnectionLists of(ServerLookup server) {
        return new PayaraConnectionLists(
                server.jndi(Object.class, "java:appserver/TransactionManager").flatMap(PayaraConnectionLists::findApi));
    }

    private static Optional<PayaraApi> findApi(Object manager) {
        try {
            return Optional.of(new PayaraApi(manager.getClass().getClassLoader()));
        } catch (ReflectiveOperationException | RuntimeException warnedAtStartup) {
            return Optional.empty();
        }
    }

    /** Returns a task that runs the given one, and then removes the list of its thread. */
    public Runnable addRemoval(Runnable task) {
        return () -> {
            try {
                task.run();
            } finally {
                removeCurrentList();
            }
        };
    }

    /** Removes the calling thread's list if it is empty. The server would close the application's connections in it. */
    public void removeCurrentList() {
        api.ifPresent(PayaraConnectionLists::removeCurrentList);
    }

    private static void removeCurrentList(PayaraApi api) {
        try {
            Object component = api.currentComponent();
            // A component with a handler, such as an EJB, has its own list, which hides the server's.
            if (component != null
                    && api.handler.get(component) == null
                    && api.connections(component).isEmpty()) {
                api.removeConnectionList(component);
            }
        } catch (IllegalStateException withoutList) {
            // The server fails if it has no key for the component, as GlassFish while CDI starts. It then has no list.
        }
    }
}
