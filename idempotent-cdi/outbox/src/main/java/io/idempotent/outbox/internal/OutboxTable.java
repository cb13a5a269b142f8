// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox.internal;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import com.github.kagkarlsson.scheduler.jdbc.JdbcCustomization;
import io.idempotent.internal.store.sql.RedactedSqlError;
import io.idempotent.internal.store.sql.Session.SqlFunction;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.outbox.PendingMessages.Message;

/**
 * Runs the statements that db-scheduler lacks, on a table that has its columns and {@code added_at}. Thread-safe.
 *
 * @param name the table's name, with the prefix and the schema of the library's tables
 * @param dialect converts times as db-scheduler does
 */
record OutboxTable(SqlDatabase database, String name, JdbcCustomization dialect) {
    /** The pending messages of one name. */
    record Group(String name, long messages, Instant oldest) {}

    /** Inserts a message in the caller's transaction. db-scheduler's own client would send a query first. */
    void insert(String type, String id, byte[] data, Instant now) {
        String sql = "INSERT INTO " + name + " (task_name, task_instance, task_data, added_at, execution_time, picked,"
                + " version) VALUES (?, ?, ?, ?, ?, FALSE, 1)";
        try {
            database.inCallersTransaction(session -> {
                try (PreparedStatement insert = session.connection().prepareStatement(sql)) {
                    insert.setString(1, type);
                    insert.setString(2, id);
                    insert.setBytes(3, data);
                    dialect.setInstant(insert, 4, now);
                    dialect.setInstant(insert, 5, now);
                    return insert.executeUpdate();
                }
            });
        } catch (SQLException failure) {
            throw new IllegalStateException("The message was not added to " + name, RedactedSqlError.redact(failure));
        }
    }

    List<Message> oldest(int limit) {
        String sql = "SELECT task_instance, task_name, added_at, consecutive_failures, execution_time FROM " + name
                + " ORDER BY added_at" + dialect.getQueryLimitPart(limit);
        return query(
                sql,
                row -> new Message(
                        row.getString("task_instance"),
                        row.getString("task_name"),
                        dialect.getInstant(row, "added_at"),
                        row.getInt("consecutive_failures"),
                        dialect.getInstant(row, "execution_time")));
    }

    List<Group> groups() {
        return query(
                "SELECT task_name, COUNT(*) AS messages, MIN(added_at) AS oldest FROM " + name + " GROUP BY task_name",
                row -> new Group(
                        row.getString("task_name"), row.getLong("messages"), dialect.getInstant(row, "oldest")));
    }

    boolean makeDue(String id, Instant now) {
        String sql = "UPDATE " + name + " SET execution_time = ?, version = version + 1"
                + " WHERE task_instance = ? AND picked = FALSE";
        return run(sql, update -> {
            dialect.setInstant(update, 1, now);
            update.setString(2, id);
            return update.executeUpdate() > 0;
        });
    }

    boolean delete(String id) {
        return run("DELETE FROM " + name + " WHERE task_instance = ? AND picked = FALSE", delete -> {
            delete.setString(1, id);
            return delete.executeUpdate() > 0;
        });
    }

    private <T> List<T> query(String sql, SqlFunction<ResultSet, T> reader) {
        return run(sql, query -> {
            List<T> found = new ArrayList<>();
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    found.add(reader.apply(rows));
                }
            }
            return found;
        });
    }

    private <T> T run(String sql, SqlFunction<PreparedStatement, T> work) {
        try {
            return database.inAutoCommit(session -> {
                try (PreparedStatement statement = session.connection().prepareStatement(sql)) {
                    return work.apply(statement);
                }
            });
        } catch (Exception failure) {
            throw new IllegalStateException(name + " cannot be used", RedactedSqlError.redact(failure));
        }
    }
}
