// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.platform;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import javax.naming.InitialContext;
import javax.naming.NamingException;

import io.idempotent.internal.settings.Problem;
import org.jspecify.annotations.Nullable;

/**
 * Payara enlists a JDBC connection in the transaction of the current component, which {@code @Transactional} sets only for a servlet.
 * Below an EJB, statements would commit by themselves. This takes the same steps for any other component that lacks its thread's transaction.
 *
 * <p>Products: Payara 6.2025; Payara 7 and GlassFish 7.0 have the same methods. Test: {@code PayaraEnlistmentTest}.
 */
public final class PayaraEnlistment {
    private static final boolean ONLY_FOR_SERVLETS = false;
    private static final boolean SUSPENDS = false;
    private static final Set<Integer> ACTIVE_OR_MARKED_ROLLBACK = Set.of(0, 1);
    private static final Server SERVER = lookUp();

    private PayaraEnlistment() {}

    /** Runs work with its connections in the thread's transaction, if there is one. Calls may nest. */
    public static <T extends @Nullable Object> T around(Callable<T> work) throws Exception {
        return SERVER instanceof Hooks hooks ? hooks.around(work) : work.call();
    }

    /** Present on a version of the server on which {@link #around} cannot help. */
    public static Optional<Problem> warning() {
        return SERVER.warning();
    }

    @SuppressWarnings("BanJNDI") // a constant name
    private static Server lookUp() {
        try {
            Object manager = new InitialContext().lookup("java:appserver/TransactionManager");
            return manager == null ? NoHooks.OTHER_SERVER : of(manager);
        } catch (NamingException | RuntimeException absent) {
            return NoHooks.OTHER_SERVER;
        }
    }

    static Server of(Object manager) {
        try {
            Class<?> type = manager.getClass();
            Field invocations = type.getDeclaredField("invocationManager");
            invocations.setAccessible(true);
            Method current = invocations.getType().getMethod("getCurrentInvocation");
            Method ofThread = type.getMethod("getTransaction");
            return new Hooks(
                    manager,
                    invocations.get(manager),
                    current,
                    current.getReturnType().getMethod("getInvocationType"),
                    current.getReturnType().getMethod("getTransaction"),
                    ofThread,
                    ofThread.getReturnType().getMethod("getStatus"),
                    type.getMethod("preInvokeTx", boolean.class),
                    type.getMethod("postInvokeTx", boolean.class, boolean.class));
        } catch (ReflectiveOperationException | RuntimeException changed) {
            return NoHooks.UNKNOWN_VERSION;
        }
    }

    sealed interface Server {
        default Optional<Problem> warning() {
            return this == NoHooks.UNKNOWN_VERSION
                    ? Optional.of(new Problem(
                            "450",
                            "the server",
                            "this version may not roll back plain JDBC if a transaction begins below an EJB;"
                                    + " let the EJB begin the transaction"))
                    : Optional.empty();
        }
    }

    enum NoHooks implements Server {
        OTHER_SERVER,
        UNKNOWN_VERSION
    }

    record Hooks(
            Object manager,
            Object invocations,
            Method current,
            Method kind,
            Method transaction,
            Method ofThread,
            Method status,
            Method enlist,
            Method delist)
            implements Server {
        @SuppressWarnings("try") // the resource is only there to be closed
        <T extends @Nullable Object> T around(Callable<T> work) throws Exception {
            Object component = current.invoke(invocations);
            if (component == null
                    || "SERVLET_INVOCATION".equals(String.valueOf(kind.invoke(component)))
                    || isOpen(transaction.invoke(component))
                    || !isOpen(ofThread.invoke(manager))) {
                return work.call();
            }
            try (AutoCloseable end = () -> delist.invoke(manager, SUSPENDS, ONLY_FOR_SERVLETS)) {
                enlist.invoke(manager, ONLY_FOR_SERVLETS);
                return work.call();
            }
        }

        /** A component keeps a transaction that was resumed in it, even after its end. */
        private boolean isOpen(@Nullable Object candidate) throws ReflectiveOperationException {
            return candidate != null && ACTIVE_OR_MARKED_ROLLBACK.contains(status.invoke(candidate));
        }
    }
}
