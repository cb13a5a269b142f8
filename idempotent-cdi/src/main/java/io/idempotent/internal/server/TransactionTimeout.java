// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import io.idempotent.internal.support.settings.ServerLookup;

/**
 * Reads the timeout of the calling thread's transaction, for which Jakarta Transactions has no method. It supports the
 * transaction managers that roll back a timed-out transaction while its thread is still running, and uses their public
 * API. Other managers only mark the transaction for rollback.
 *
 * <p>Products: WildFly 39, and Narayana 7 as in Quarkus and Helidon. Test: {@code SlowPollTest}.
 */
public final class TransactionTimeout {
    private static final List<Manager> MANAGERS = List.of(
            new Manager(
                    "WildFly",
                    "org.wildfly.transaction.client.LocalTransaction",
                    "org.wildfly.transaction.client.ContextTransactionManager",
                    "getInstance",
                    "getTransactionTimeout"),
            new Manager(
                    "Narayana",
                    "com.arjuna.ats.jta.UserTransaction",
                    "com.arjuna.ats.jta.TransactionManager",
                    "transactionManager",
                    "getTimeout"));

    private TransactionTimeout() {}

    /**
     * Returns the timeout of the current transaction, or empty if there is no timeout or the transaction manager is not
     * a supported one.
     */
    public static Optional<Duration> current() {
        return MANAGERS.stream().flatMap(manager -> manager.timeout().stream()).findFirst();
    }

    /** The names of one manager. The marker is another of its classes, which shows that the manager is present. */
    private record Manager(String product, String marker, String type, String factory, String getter) {
        Optional<Duration> timeout() {
            try {
                if (!ServerLookup.hasClass(marker)) {
                    return Optional.empty();
                }
                Object manager = Class.forName(type).getMethod(factory).invoke(null);
                Object transaction =
                        manager.getClass().getMethod("getTransaction").invoke(manager);
                return transaction != null
                                && transaction.getClass().getMethod(getter).invoke(transaction)
                                        instanceof Integer seconds
                                && seconds > 0
                        ? Optional.of(Duration.ofSeconds(seconds))
                        : Optional.empty();
            } catch (ClassNotFoundException | NoSuchMethodException | IllegalAccessException changed) {
                new Product(product, "a batch does not know its transaction's timeout, and can run into it")
                        .warnOfMissing(type + "#" + factory + "().getTransaction()." + getter + "()");
                return Optional.empty();
            } catch (InvocationTargetException | LinkageError notRunning) {
                return Optional.empty();
            }
        }
    }
}
