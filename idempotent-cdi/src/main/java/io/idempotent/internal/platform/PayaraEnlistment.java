// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.platform;

import java.util.Optional;
import java.util.concurrent.Callable;

import io.idempotent.internal.settings.ServerLookup;
import org.jspecify.annotations.Nullable;

/**
 * Payara enlists a JDBC connection in the transaction of the current component, which {@code @Transactional} sets only for a servlet.
 * Below an EJB, statements would commit by themselves. This takes the steps for any component that the server takes for a servlet.
 *
 * <p>Products: Payara 6.2025; GlassFish 7.0 has the same methods. Test: {@code PayaraEnlistmentTest}.
 *
 * @param manager the server's transaction manager; empty on other servers
 */
public record PayaraEnlistment(Optional<Object> manager) {
    private static final boolean ONLY_FOR_SERVLETS = false;
    private static final boolean SUSPENDS = false;

    public static PayaraEnlistment of(ServerLookup server) {
        return new PayaraEnlistment(server.jndi(Object.class, "java:appserver/TransactionManager"));
    }

    /** Runs all the work of a transaction that {@code @Transactional} has begun for a caller without one. */
    @SuppressWarnings("try") // the resource is only there to be closed
    public @Nullable Object around(Callable<@Nullable Object> work) throws Exception {
        if (manager.isEmpty()) {
            return work.call();
        }
        Class<?> type = manager.get().getClass();
        type.getMethod("preInvokeTx", boolean.class).invoke(manager.get(), ONLY_FOR_SERVLETS);
        try (AutoCloseable delist = () -> type.getMethod("postInvokeTx", boolean.class, boolean.class)
                .invoke(manager.get(), SUSPENDS, ONLY_FOR_SERVLETS)) {
            return work.call();
        }
    }
}
