// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox.internal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Statement;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import jakarta.enterprise.inject.spi.DeploymentException;

import com.github.kagkarlsson.scheduler.jdbc.DefaultJdbcCustomization;
import com.github.kagkarlsson.scheduler.jdbc.JdbcCustomization;
import com.github.kagkarlsson.scheduler.jdbc.MariaDBJdbcCustomization;
import com.github.kagkarlsson.scheduler.jdbc.PostgreSqlJdbcCustomization;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.schema.Schema;
import io.idempotent.internal.store.sql.statement.TableNames;
import io.idempotent.internal.support.settings.SchemaMode;

/** Creates and checks the outbox's table, as {@code idempotent.schema} says for the library's own tables. */
final class OutboxSchema {
    private static final String TABLE = "idempotency_outbox";
    private static final String COLUMNS = "task_name, task_instance, task_data, added_at, execution_time, picked,"
            + " picked_by, last_heartbeat, last_success, last_failure, consecutive_failures, version";

    /** MySQL counts as MariaDB. There and on Derby, times have no zone, and are stored in UTC. */
    private static final Map<String, JdbcCustomization> DIALECTS = Map.of(
            "postgresql",
            new PostgreSqlJdbcCustomization(false, false),
            "mariadb",
            new MariaDBJdbcCustomization(true),
            "derby",
            new DefaultJdbcCustomization(true),
            "h2",
            new DefaultJdbcCustomization(false));

    private final SqlDatabase database;
    private final String product;
    private final TableNames names;
    private final String table;

    OutboxSchema(SqlDatabase database) {
        this.database = database;
        this.product = database.dialect().name();
        this.names = database.tableNames();
        this.table = names.of(names.prefixed(TABLE));
    }

    /** Returns the table, or throws an exception with a remedy. No transaction of the caller is affected. */
    OutboxTable open(SchemaMode mode) {
        JdbcCustomization dialect = DIALECTS.get(product);
        if (dialect == null) {
            throw new DeploymentException("The outbox supports PostgreSQL, MariaDB, MySQL, H2 and Derby, but not "
                    + product + ". Remove the OutboxHandler beans, and use db-scheduler directly");
        }
        // A failure to create the table matters only if it is still missing, because another node may have been faster.
        Optional<Exception> notCreated = mode == SchemaMode.CREATE ? tryCreate() : Optional.empty();
        if (mode != SchemaMode.NONE) {
            check(notCreated);
        }
        return new OutboxTable(database, table, dialect);
    }

    private Optional<Exception> tryCreate() {
        try {
            // A script is one statement, so no crash can leave it half done. Derby rejects its semicolon.
            String script = names.render(readScript()).replace(TABLE, table).replace(";", "");
            database.inAutoCommit(session -> {
                try (Statement statement = session.connection().createStatement()) {
                    return Schema.hasTable(database, session.connection(), names.prefixed(TABLE))
                            || statement.execute(script);
                }
            });
            return Optional.empty();
        } catch (Exception failure) {
            return Optional.of(failure);
        }
    }

    private void check(Optional<Exception> notCreated) {
        try {
            database.inAutoCommit(session -> {
                try (Statement statement = session.connection().createStatement()) {
                    // No row has this id. Without DELETE, for example, each message would be delivered for ever.
                    String ofNoRow = " WHERE task_instance = ''";
                    statement.execute("SELECT " + COLUMNS + " FROM " + table + ofNoRow);
                    statement.execute("UPDATE " + table + " SET version = 0" + ofNoRow);
                    return statement.execute("DELETE FROM " + table + ofNoRow);
                }
            });
        } catch (Exception unusable) {
            Exception cause = notCreated.orElse(unusable);
            throw new IllegalStateException(
                    "The outbox cannot use its table " + table + ". Create it with " + scriptPath()
                            + " from the outbox's jar, under that name, and grant SELECT, INSERT, UPDATE and DELETE. "
                            + cause.getMessage(),
                    cause);
        }
    }

    private String scriptPath() {
        return "io/idempotent/outbox/sql/" + product + ".sql";
    }

    private String readScript() throws IOException {
        try (InputStream script = OutboxSchema.class.getResourceAsStream("/" + scriptPath())) {
            return new String(Objects.requireNonNull(script).readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
