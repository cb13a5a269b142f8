// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import io.idempotent.it.scenarios.callers.Route;
import io.idempotent.it.scenarios.callers.Route.Fault;
import io.idempotent.it.scenarios.callers.Route.Writes;
import io.idempotent.it.server.Pool;
import io.idempotent.testing.TestDatabase;

/**
 * Causes faults of an XA pool on MariaDB or MySQL from the test's side, while the server runs a call. On those databases,
 * a void call relies on its XA branch to detect a rollback.
 *
 * @param second another XA pool, which makes a commit a two-phase one
 */
record XaBranches(Pool pool, Pool second) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    /** Creates the tables for the faults. Returns empty for any other kind of pool. */
    static Optional<XaBranches> on(Pool pool) {
        if (!pool.isXa() || pool.url().startsWith("jdbc:postgresql:")) {
            return Optional.empty();
        }
        Pool second = Pool.of(TestDatabase.MARIADB, true, false).named("second-" + pool.name());
        execute(pool, "CREATE TABLE contended (item VARCHAR(80) PRIMARY KEY, is_changed INT)");
        execute(pool, "CREATE TABLE ballast (line INT)");
        execute(second, "CREATE TABLE second_branch (line INT)");
        return Optional.of(new XaBranches(pool, second));
    }

    /** A savepoint does not undo an entity that is flushed later, and an idempotent caller would be done without its call. */
    static List<Fault> faultsOf(Route route) {
        if (!route.isJoinedVoidCall()) {
            return List.of();
        }
        return route.has(Writes.JPA) || route.hasIdempotentCaller()
                ? List.of(Fault.CAUGHT_DEADLOCK, Fault.DDL, Fault.CALLER_CATCHES_DEADLOCK)
                : List.of(Fault.CAUGHT_DEADLOCK, Fault.DDL, Fault.CALLER_CATCHES_DEADLOCK, Fault.SAVEPOINT);
    }

    /**
     * Runs a delivery against a rival transaction, which locks the event's two rows in the opposite order. The delivery
     * loses the deadlock, because InnoDB rolls back the transaction that has written less.
     */
    <T> T withRival(String event, Supplier<T> delivery) {
        String change = "UPDATE contended SET is_changed = 1 WHERE item = '" + event + ":%s'";
        try (Connection rival = DriverManager.getConnection(pool.url());
                Statement statement = rival.createStatement()) {
            statement.execute(
                    "INSERT IGNORE INTO contended VALUES ('%s:victim', 0), ('%<s:rival', 0)".formatted(event));
            rival.setTransactionIsolation(Connection.TRANSACTION_READ_UNCOMMITTED);
            rival.setAutoCommit(false);
            statement.execute("INSERT INTO ballast VALUES (0)" + ", (0)".repeat(100));
            statement.execute(change.formatted("rival"));
            CompletableFuture<T> result = CompletableFuture.supplyAsync(delivery, work -> new Thread(work).start());
            String isLocked = "SELECT is_changed FROM contended WHERE item = '" + event + ":victim'";
            while (!result.isDone() && number(statement, isLocked) == 0) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
            statement.execute(change.formatted("victim"));
            rival.rollback();
            return result.join();
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** Checks that the routes have reached what they are meant to test. An update would have moved {@code handled_at}. */
    List<String> breaches() {
        List<String> breaches = new ArrayList<>();
        if (number(second, "SELECT COUNT(*) FROM second_branch") == 0) {
            breaches.add("no transaction had a two-phase commit");
        }
        String mostAreNotUpdated = "SELECT AVG(handled_at = reserved_at) > 0.5 FROM idempotency_reservation"
                + " WHERE operation = 'callers-claimed' AND state = 'S'";
        if (number(pool, mostAreNotUpdated) == 0) {
            breaches.add("void calls updated their records in an XA branch");
        }
        return breaches;
    }

    static void execute(Pool pool, String sql) {
        try (Connection connection = DriverManager.getConnection(pool.url());
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    static long number(Pool pool, String query) {
        try (Connection connection = DriverManager.getConnection(pool.url());
                Statement statement = connection.createStatement()) {
            return number(statement, query);
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static long number(Statement statement, String query) throws SQLException {
        try (ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getLong(1);
        }
    }
}
