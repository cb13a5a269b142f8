// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit.internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.idempotent.internal.store.sql.CurrentSchema;
import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.schema.Catalog;
import io.idempotent.internal.store.sql.statement.TableNames;

/** The tables of one run. It drops them only if none of them existed before. */
final class ScratchTables {
    private final ConnectionPool pool;
    private final Dialect dialect;
    private final TableNames names;
    private final AtomicBoolean isOwner = new AtomicBoolean();
    private final AtomicBoolean hadClock = new AtomicBoolean();

    ScratchTables(ConnectionPool pool, Dialect dialect, TableNames names) {
        this.pool = pool;
        this.dialect = dialect;
        this.names = names;
    }

    /** Returns the name of the table that stands for the business data. */
    static String effects(TableNames names) {
        return names.prefixed("idempotency_check");
    }

    /** Returns the name of the clock function, which only Derby's script declares. */
    private String clock() {
        return names.prefixed("idempotent_clock");
    }

    /** Takes the schema for this run. Of two runs at once, only one can create the table of effects. */
    void acquire() throws SQLException {
        try (Connection connection = pool.borrow();
                Statement statement = connection.createStatement()) {
            List<String> existing = existing(connection);
            Report.require(
                    existing.isEmpty(),
                    "The connection sees tables that this run did not create: " + String.join(", ", existing)
                            + ". Nothing was changed. Use an empty scratch schema.");
            hadClock.set(hasClock(connection));
            statement.execute("CREATE TABLE " + effects(names) + " (effect INTEGER NOT NULL)");
            isOwner.set(true);
        }
    }

    /** Synchronized, so that a shutdown waits for it. */
    synchronized String drop() throws SQLException {
        if (!isOwner.getAndSet(false)) {
            return "no table was created";
        }
        pool.close();
        try (Connection connection = pool.borrow();
                Statement statement = connection.createStatement()) {
            List<String> created = existing(connection);
            for (String table : created) {
                statement.execute("DROP TABLE " + table);
            }
            if (!hadClock.get() && hasClock(connection)) {
                statement.execute("DROP FUNCTION " + clock());
            }
            return "dropped " + String.join(", ", created);
        }
    }

    /** Includes what a search path or synonym leads to, and what the user may not read. */
    private List<String> existing(Connection connection) throws SQLException {
        List<String> existing = new ArrayList<>();
        for (String table : List.of(names.lease(), names.reservation(), names.series(), effects(names))) {
            if (isReadable(connection, table)
                    || new Catalog(connection).hasTable(table)
                    || dialect.schemaOf(connection, table).isPresent()) {
                existing.add(table);
            }
        }
        return existing;
    }

    private boolean hasClock(Connection connection) throws SQLException {
        return dialect.name().equals("derby")
                && new Catalog(connection).hasFunction(CurrentSchema.of(connection), clock());
    }

    private static boolean isReadable(Connection connection, String table) {
        try (Statement statement = connection.createStatement()) {
            return statement.execute("SELECT 1 FROM " + table + " WHERE 1 = 0");
        } catch (SQLException missing) {
            return false;
        }
    }
}
