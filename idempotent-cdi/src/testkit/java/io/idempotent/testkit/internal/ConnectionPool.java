// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit.internal;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.idempotent.internal.store.sql.CurrentSchema;

/** Connections to the scratch schema. They are lent in turn, so that consecutive steps use different sessions. Thread-safe. */
final class ConnectionPool implements AutoCloseable {
    private final Arguments arguments;
    private final Queue<Connection> all = new ConcurrentLinkedQueue<>();
    private final Queue<Connection> idle = new ConcurrentLinkedQueue<>();

    private final AtomicInteger deadlocks = new AtomicInteger();

    ConnectionPool(Arguments arguments) {
        this.arguments = arguments;
    }

    /** A connection in auto-commit mode. Closing it returns it to the pool. */
    Connection borrow() throws SQLException {
        Connection next = idle.poll();
        if (next != null && next.isClosed()) {
            return borrow();
        }
        Connection connection = next != null ? next : open();
        return handle(countingDeadlocks(Connection.class, connection), () -> idle.add(connection));
    }

    /** Includes those that the library has retried. Only PostgreSQL's: elsewhere duplicates that wait for a rollback can deadlock by design. */
    int deadlocks() {
        return deadlocks.get();
    }

    private <T> T countingDeadlocks(Class<T> type, T real) {
        return type.cast(Proxy.newProxyInstance(
                ConnectionPool.class.getClassLoader(), new Class<?>[] {type}, (self, method, values) -> {
                    try {
                        Object result = method.invoke(real, values);
                        return result instanceof PreparedStatement statement
                                ? countingDeadlocks(PreparedStatement.class, statement)
                                : result;
                    } catch (InvocationTargetException failure) {
                        if (failure.getCause() instanceof SQLException error && "40P01".equals(error.getSQLState())) {
                            deadlocks.incrementAndGet();
                        }
                        throw Objects.requireNonNull(failure.getCause());
                    }
                }));
    }

    /** A view of a connection that runs an action in place of closing it. */
    static Connection handle(Connection connection, Runnable onClose) {
        AtomicBoolean isClosed = new AtomicBoolean();
        return (Connection) Proxy.newProxyInstance(
                ConnectionPool.class.getClassLoader(), new Class<?>[] {Connection.class}, (self, method, values) -> {
                    if (method.getName().equals("close")) {
                        if (isClosed.compareAndSet(false, true)) {
                            onClose.run();
                        }
                        return null;
                    }
                    try {
                        return method.invoke(connection, values);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                });
    }

    private Connection open() throws SQLException {
        Connection connection = DriverManager.getConnection(arguments.url(), arguments.credentials());
        all.add(connection);
        connection.setAutoCommit(true);
        if (arguments.schema().isPresent()) {
            enter(connection, arguments.schema().get());
        }
        return connection;
    }

    /** Drivers may ignore the request, and the tables would be created elsewhere. */
    private static void enter(Connection connection, String name) throws SQLException {
        String schema = connection.getMetaData().storesUpperCaseIdentifiers() ? name.toUpperCase(Locale.ROOT) : name;
        boolean hasSchemas = connection.getMetaData().supportsSchemasInTableDefinitions();
        if (hasSchemas) {
            connection.setSchema(schema);
        } else {
            connection.setCatalog(schema);
        }
        Report.require(
                schema.equalsIgnoreCase(hasSchemas ? CurrentSchema.of(connection) : connection.getCatalog()),
                "The connection cannot switch to the schema " + schema
                        + ". Create it, or connect as a user whose default schema it is.");
    }

    /** Rolls back what a failed check has left open. The next connection is a new one. */
    @Override
    public void close() {
        idle.clear();
        for (Connection next = all.poll(); next != null; next = all.poll()) {
            try (Connection connection = next) {
                if (!connection.getAutoCommit()) {
                    connection.rollback();
                }
            } catch (SQLException broken) {
                // The server rolls back when it notices.
            }
        }
    }
}
