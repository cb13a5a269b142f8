// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tx;

import java.util.Optional;
import java.util.concurrent.Callable;
import javax.naming.InitialContext;
import javax.naming.NamingException;

import io.idempotent.TransactionBoundary;
import io.idempotent.internal.platform.PayaraApi;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import org.jspecify.annotations.Nullable;

/**
 * Separates the library's transactions from the servlet or EJB that calls it. Only Payara and GlassFish need that, for
 * the reasons that {@link PayaraComponents} gives. On other servers these methods only run the work. Calls may nest.
 */
public final class CallingComponent {
    private static final Server SERVER = lookUp();

    private CallingComponent() {}

    /** Runs an idempotent call. If that suspends the caller's transaction, the caller's connections stay there. */
    public static <T extends @Nullable Object> T around(TransactionBoundary boundary, Callable<T> call)
            throws Exception {
        return suspends(boundary) ? apart(call) : joined(call);
    }

    /** Returns whether a call would leave an open connection of its caller in the suspended transaction. */
    public static boolean leavesConnectionBehind(TransactionBoundary boundary) throws Exception {
        return suspends(boundary) && SERVER.hasOpenConnection();
    }

    private static boolean suspends(TransactionBoundary boundary) throws Exception {
        return (boundary == TransactionBoundary.REQUIRES_NEW || boundary == TransactionBoundary.NOT_SUPPORTED)
                && SERVER.isInTransaction();
    }

    /** Runs the application's code with its connections in the thread's transaction. */
    public static <T extends @Nullable Object> T joined(Callable<T> work) throws Exception {
        return SERVER.joined(work);
    }

    /**
     * Runs the library's own work. Its connections are in the thread's transaction, and no transaction that it begins
     * touches a connection that the caller has open.
     */
    public static <T extends @Nullable Object> T apart(Callable<T> work) throws Exception {
        return joined(() -> SERVER.apart(work));
    }

    /** Returns a warning if the server needs the separation, and its version does not allow it. */
    public static Optional<Problem> warning() {
        return warning(SERVER);
    }

    static Optional<Problem> warning(Server server) {
        return server == Unseparated.UNKNOWN_VERSION
                ? Optional.of(new Problem(
                        Message.UNKNOWN_SERVER_VERSION,
                        "the server",
                        "this version may not roll back plain JDBC if a transaction begins below an EJB, or if a"
                                + " connection is open during an idempotent call; let the EJB begin the transaction,"
                                + " and close connections before the call"))
                : Optional.empty();
    }

    @SuppressWarnings("BanJNDI") // The name is a constant.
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
