// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.h2;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.SqlOptions;
import io.idempotent.internal.store.sql.Undo;
import io.idempotent.internal.store.sql.standard.OldestVersion;
import io.idempotent.internal.store.sql.standard.StandardDialect;
import io.idempotent.internal.store.sql.standard.StandardRenewal;
import io.idempotent.internal.store.sql.statement.NamedSql;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.TextEncoding;
import io.idempotent.spi.Digest;

/** The dialect for H2 2.2 and later. */
public final class H2Dialect extends StandardDialect {
    private static final String NOW = "CAST(FLOOR(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP) * 1000) AS BIGINT)";

    /**
     * The expiry of a completed call. H2's clock stands still within a transaction, so a method that is slower than its
     * retention would commit an expired record. The retention therefore counts from this node's time if that is later.
     */
    private static final String COMPLETED_EXPIRY =
            "LEAST(GREATEST(expires_at, GREATEST({now}, CAST(:node_time AS BIGINT)) + :retention), {now} + :max_retention)";

    private static final int LOCK_TIMEOUT = 50200;

    @Override
    public String name() {
        return "h2";
    }

    @Override
    protected OldestVersion oldestVersion() {
        return new OldestVersion("H2", 2, 2);
    }

    @Override
    protected List<Sql> ownStatements() {
        return Stream.concat(StandardRenewal.STATEMENTS.stream(), EMPTY_WRITES.stream())
                .toList();
    }

    /** Returns H2's placeholders. Rows are limited with FETCH FIRST, because some compatibility modes reject LIMIT. */
    @Override
    protected Map<String, String> expressions(SqlOptions options) {
        return Map.of(
                "now",
                NOW,
                "present",
                NOW,
                "first_attempt",
                ONE_UNLESS_EXPIRED,
                "completed_expiry",
                COMPLETED_EXPIRY,
                "limit",
                "FETCH FIRST :limit ROWS ONLY");
    }

    /**
     * Sets only the lock timeout. It is a session setting, so it is restored before the connection returns to the
     * application's pool. Each {@code SET} makes all sessions parse their statements again. To avoid that cost, an
     * existing timeout is left alone if it is up to twice as long as the wanted one, as H2's default is.
     */
    @Override
    public Undo setTimeouts(Connection connection, SqlOptions options) throws SQLException {
        return lockTimeout(connection, options.lockWait().toMillis());
    }

    @Override
    public Undo disableLockWaits(Connection connection) throws SQLException {
        return lockTimeout(connection, 0);
    }

    /**
     * Returns true, which means that a call with the same key holds the lock, or throws if a whole table is locked. No
     * other case exists on H2: apart from DDL, only a row with the same digest makes an insert wait.
     */
    @Override
    @SuppressWarnings("try") // the resource is only there to be closed
    public boolean isLockedByCall(Session session, Digest digest) throws SQLException {
        try (Undo lockWaits = disableLockWaits(session.connection())) {
            requireWritableTables(session);
            return true;
        }
    }

    private static Undo lockTimeout(Connection connection, long millis) throws SQLException {
        long present = Long.parseLong(query(connection, "CALL LOCK_TIMEOUT()"));
        if (present >= millis && present <= 2 * millis) {
            return Undo.NOTHING;
        }
        execute(connection, "SET LOCK_TIMEOUT " + millis);
        return () -> execute(connection, "SET LOCK_TIMEOUT " + present);
    }

    /**
     * Sets no query timeout, because on H2 a query timeout ends neither a wait for a lock nor a wait for the network.
     * It is also expensive: the driver reads the timeout from the table of all settings, and each change makes all
     * sessions parse their statements again.
     */
    @Override
    public Undo setQueryTimeout(Session session, Statement statement, NamedSql sql) {
        return Undo.NOTHING;
    }

    @Override
    public Optional<String> transactionId(Session session) throws SQLException {
        return Optional.ofNullable(query(session.connection(), "SELECT TRANSACTION_ID()"));
    }

    @Override
    public Fault fault(SQLException error) {
        return switch (String.valueOf(error.getSQLState())) {
            case "23505" -> Fault.DUPLICATE;
            case "40001" -> Fault.TRANSIENT;
            default -> error.getErrorCode() == LOCK_TIMEOUT ? Fault.LOCKED : Fault.OTHER;
        };
    }

    /** H2 reports such a conflict as a deadlock. A claim waits for no lock, so it meets no real deadlock. */
    @Override
    public boolean isSnapshotConflict(SQLException error) {
        return "40001".equals(error.getSQLState());
    }

    @Override
    public Optional<String> schemaOf(Connection connection, String table) {
        try (Statement statement = connection.createStatement();
                ResultSet none = statement.executeQuery("SELECT * FROM " + table + " WHERE 1 = 0")) {
            return Optional.of(none.getMetaData().getSchemaName(1));
        } catch (SQLException missing) {
            return Optional.empty();
        }
    }

    @Override
    @SuppressWarnings("try") // the resource is only there to be closed
    public void executeDdl(Connection connection, String ddl) throws SQLException {
        try (Undo timeout = lockTimeout(connection, 250)) {
            execute(connection, ddl);
        }
    }

    @Override
    public String serverName(Session session) throws SQLException {
        return query(session.connection(), "SELECT CONCAT_WS('/', DATABASE_PATH(), DATABASE())");
    }

    /**
     * Returns the Unicode encoding. It escapes the empty string if H2 stores that as NULL, as it does with MODE=Oracle.
     */
    @Override
    public TextEncoding encoding(Session session) throws SQLException {
        return query(session.connection(), "SELECT COALESCE('', 'null')").isEmpty()
                ? TextEncoding.UNICODE
                : TextEncoding.UNICODE.escapingEmpty();
    }
}
