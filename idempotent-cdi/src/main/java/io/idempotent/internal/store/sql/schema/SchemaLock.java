// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

import io.idempotent.internal.store.sql.statement.TableNames;
import io.idempotent.spi.Digest;

/**
 * Lets one node at a time change the tables. A node takes the lock by committing a special row in the table of document
 * numbers, and releases it by deleting that row. The row has a digest that no real counter has. An ordinary database
 * lock would not work: it ends with its transaction, and some databases commit at every DDL statement.
 */
final class SchemaLock implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(50);

    /**
     * The time after which a node that still holds the lock counts as crashed, so that its lock is removed. That is
     * safe because each change of the tables can be repeated.
     */
    static final Duration ABANDONED_AFTER = Duration.ofSeconds(30);

    private static final String INSERT =
            "INSERT INTO idempotency_series (digest, tenant_id, series, last_number) VALUES (?, '-', '(schema lock)', ?)";
    private static final String HOLDER = "SELECT last_number FROM idempotency_series WHERE digest = ?";
    private static final String DELETE = "DELETE FROM idempotency_series WHERE digest = ? AND last_number = ?";

    private final Connection connection;
    private final TableNames tables;
    private final long token = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);

    private SchemaLock(Connection connection, TableNames tables) {
        this.tables = tables;
        this.connection = connection;
    }

    /**
     * Waits for the lock and takes it.
     *
     * @param connection a connection in auto-commit mode
     * @param abandonedAfter how long to wait for one holder before its lock is removed
     */
    static SchemaLock acquire(Connection connection, TableNames tables, Duration abandonedAfter)
            throws SQLException, InterruptedException {
        SchemaLock lock = new SchemaLock(connection, tables);
        boolean wasUnlocked = false;
        while (true) {
            try {
                lock.update(INSERT, lock.token);
                return lock;
            } catch (SQLException failure) {
                OptionalLong holder = lock.readHolder();
                // The insert of the lock's row has failed, usually because another node holds the lock. If nobody holds
                // it now, it may just have been released, so try again. If nobody holds it after two consecutive
                // failures, the error has another cause.
                if (holder.isEmpty() && wasUnlocked) {
                    throw failure;
                }
                wasUnlocked = holder.isEmpty();
                if (holder.isPresent()) {
                    lock.awaitRelease(holder, abandonedAfter);
                }
            }
        }
    }

    /** Returns whether a node holds the lock. Connections without auto-commit do not use the lock. */
    static boolean isHeld(Connection connection, TableNames tables) throws SQLException {
        return connection.getAutoCommit()
                && new SchemaLock(connection, tables).readHolder().isPresent();
    }

    private void awaitRelease(OptionalLong holder, Duration abandonedAfter) throws SQLException, InterruptedException {
        long since = System.nanoTime();
        while (readHolder().equals(holder)) {
            if (System.nanoTime() - since >= abandonedAfter.toNanos()) {
                update(DELETE, holder.getAsLong());
                return;
            }
            pause(POLL);
        }
    }

    /**
     * Blocks the calling thread for the given time. That is acceptable for the thread that starts the application,
     * which has nothing to do until the tables are ready.
     */
    static void pause(Duration time) throws InterruptedException {
        LockSupport.parkNanos(time.toNanos());
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private OptionalLong readHolder() throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(tables.render(HOLDER))) {
            statement.setBytes(1, new byte[Digest.LENGTH]);
            try (ResultSet row = statement.executeQuery()) {
                return row.next() ? OptionalLong.of(row.getLong(1)) : OptionalLong.empty();
            }
        }
    }

    private void update(String sql, long holder) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(tables.render(sql))) {
            statement.setBytes(1, new byte[Digest.LENGTH]);
            statement.setLong(2, holder);
            statement.executeUpdate();
        }
    }

    @Override
    public void close() throws SQLException {
        update(DELETE, token);
    }
}
