// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit.internal;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;

import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.internal.tx.ContainerTransactions;
import org.jspecify.annotations.Nullable;

/** Takes the place of a server's transaction manager: each transaction is a local one on one connection. Thread-safe. */
final class LocalTransactions extends ContainerTransactions implements TransactionSynchronizationRegistry {
    private final ConnectionPool pool;

    @SuppressWarnings("ThreadLocalUsage") // each instance has its own transactions
    private final ThreadLocal<@Nullable Transaction> current = new ThreadLocal<>();

    private record Transaction(
            Connection connection,
            AtomicBoolean isRollbackOnly,
            Map<Object, Object> resources,
            List<Synchronization> callbacks) {}

    LocalTransactions(ConnectionPool pool) {
        this.pool = pool;
    }

    /** Its connections take part in the transaction of the calling thread, if there is one. */
    DataSource dataSource() {
        return (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (self, method, values) -> {
                    if (method.getDeclaringClass() == Object.class) {
                        return method.invoke(this, values);
                    }
                    if (!method.getName().equals("getConnection")) {
                        throw new SQLFeatureNotSupportedException(method.getName());
                    }
                    return connection();
                });
    }

    Connection connection() throws SQLException {
        Transaction transaction = current.get();
        return transaction == null ? pool.borrow() : ConnectionPool.handle(transaction.connection(), () -> {});
    }

    @Override
    public <T> T call(Callable<T> work) throws Exception {
        return suspending(() -> {
            try (Connection connection = pool.borrow()) {
                connection.setAutoCommit(false);
                Transaction transaction =
                        new Transaction(connection, new AtomicBoolean(), new HashMap<>(), new ArrayList<>());
                current.set(transaction);
                return run(transaction, work);
            }
        });
    }

    private <T> T run(Transaction transaction, Callable<T> work) throws Exception {
        int status = Status.STATUS_ROLLEDBACK;
        try {
            T result = work.call();
            List.copyOf(transaction.callbacks()).forEach(Synchronization::beforeCompletion);
            if (transaction.isRollbackOnly().get()) {
                throw new RollbackException("The transaction was marked for rollback");
            }
            transaction.connection().commit();
            status = Status.STATUS_COMMITTED;
            return result;
        } finally {
            end(transaction, status);
        }
    }

    private void end(Transaction transaction, int status) throws SQLException {
        current.remove();
        if (status != Status.STATUS_COMMITTED) {
            transaction.connection().rollback();
        }
        transaction.connection().setAutoCommit(true);
        transaction.callbacks().forEach(callback -> callback.afterCompletion(status));
    }

    @Override
    public <T extends @Nullable Object> T suspending(Callable<T> work) throws Exception {
        Transaction suspended = current.get();
        current.remove();
        try {
            return work.call();
        } finally {
            current.set(suspended);
        }
    }

    private Transaction transaction() {
        Transaction transaction = current.get();
        if (transaction == null) {
            throw new IllegalStateException("This thread has no transaction");
        }
        return transaction;
    }

    @Override
    public @Nullable Object getTransactionKey() {
        Transaction transaction = current.get();
        // Unlike the record, the flag is equal only to itself.
        return transaction == null ? null : transaction.isRollbackOnly();
    }

    @Override
    public void putResource(Object key, Object value) {
        transaction().resources().put(key, value);
    }

    @Override
    public @Nullable Object getResource(Object key) {
        return transaction().resources().get(key);
    }

    @Override
    public void registerInterposedSynchronization(Synchronization callback) {
        transaction().callbacks().add(callback);
    }

    @Override
    public int getTransactionStatus() {
        if (current.get() == null) {
            return Status.STATUS_NO_TRANSACTION;
        }
        return getRollbackOnly() ? Status.STATUS_MARKED_ROLLBACK : Status.STATUS_ACTIVE;
    }

    @Override
    public void setRollbackOnly() {
        transaction().isRollbackOnly().set(true);
    }

    @Override
    public boolean getRollbackOnly() {
        return transaction().isRollbackOnly().get();
    }
}
