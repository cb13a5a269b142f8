// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tx;

import java.util.Optional;
import java.util.concurrent.Callable;
import javax.naming.InitialContext;
import javax.naming.NamingException;

import io.idempotent.TransactionBoundary;
import io.idempotent.internal.server.payara.PayaraApi;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import org.jspecify.annotations.Nullable;

/**
 * Prevents the library's transactions from interfering with those of the servlet or EJB that calls it. Only Payara and
 * GlassFish need that, because they tie transactions and connections to that component; see {@link PayaraComponents}.
 * On other servers these methods only run the work. Calls may nest.
 */
public final class CallingComponent {
    private static final Server SERVER = lookUp();

    private CallingComponent() {}

    /**
     * Runs an idempotent call whose transaction attribute is {@code boundary}. If that attribute suspends the caller's
     * transaction, as {@code REQUIRES_NEW} does, the connections that the caller has open stay in the suspended
     * transaction.
     */
    public static <T extends @Nullable Object> T around(TransactionBoundary boundary, Callable<T> call)
            throws Exception {
        return suspends(boundary) ? apart(call) : joined(call);
    }

    /**
     * Returns whether a call with this transaction attribute would suspend the caller's transaction while the caller
     * has a connection open. That connection would not take part in the call's transaction.
     */
    public static boolean leavesConnectionBehind(TransactionBoundary boundary) throws Exception {
        return suspends(boundary) && SERVER.hasOpenConnection();
    }

    private static boolean suspends(TransactionBoundary boundary) throws Exception {
        return (boundary == TransactionBoundary.REQUIRES_NEW || boundary == TransactionBoundary.NOT_SUPPORTED)
                && SERVER.isInTransaction();
    }

    /**
     * Runs the application's code, and ensures that the connections it uses take part in the thread's current
     * transaction.
     */
    public static <T extends @Nullable Object> T joined(Callable<T> work) throws Exception {
        return SERVER.joined(work);
    }

    /**
     * Runs the library's own work. The connections that the work opens take part in the thread's transaction. A
     * transaction that the work begins does not affect the connections that the caller has open.
     */
    static <T extends @Nullable Object> T apart(Callable<T> work) throws Exception {
        return joined(() -> SERVER.apart(work));
    }

    /**
     * Returns a warning if the server is Payara or GlassFish, but its internal API is not the one that
     * {@link PayaraComponents} needs.
     */
    public static Optional<Problem> warning() {
        return warning(SERVER);
    }

    static Optional<Problem> warning(Server server) {
        if (server == Unseparated.UNKNOWN_VERSION) {
            return Optional.of(new Problem(
                    Message.UNKNOWN_SERVER_VERSION,
                    "the server",
                    "this version may not roll back plain JDBC if a transaction begins below an EJB, or if a"
                            + " connection is open during an idempotent call; let the EJB begin the transaction,"
                            + " and close connections before the call"));
        }
        return Optional.empty();
    }

    @SuppressWarnings("BanJNDI") // The JNDI name is a constant, so no input can change it.
    private static Server lookUp() {
        try {
            Object manager = new InitialContext().lookup("java:appserver/TransactionManager");
            return manager == null ? Unseparated.OTHER_SERVER : of(manager);
        } catch (NamingException | RuntimeException absent) {
            return Unseparated.OTHER_SERVER;
        }
    }

    static Server of(Object manager) {
        try {
            return new PayaraComponents(new PayaraApi(manager.getClass().getClassLoader()));
        } catch (ReflectiveOperationException | RuntimeException changed) {
            return Unseparated.UNKNOWN_VERSION;
        }
    }

    sealed interface Server permits Unseparated, PayaraComponents {
        default boolean hasOpenConnection() {
            return false;
        }

        default boolean isInTransaction() throws Exception {
            return false;
        }

        default <T extends @Nullable Object> T joined(Callable<T> work) throws Exception {
            return work.call();
        }

        default <T extends @Nullable Object> T apart(Callable<T> work) throws Exception {
            return work.call();
        }
    }

    enum Unseparated implements Server {
        OTHER_SERVER,
        UNKNOWN_VERSION
    }
}
