// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.innodb;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.idempotent.internal.store.sql.Insertion;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.SqlOptions;
import io.idempotent.internal.store.sql.Undo;
import io.idempotent.internal.store.sql.standard.OldestVersion;
import io.idempotent.internal.store.sql.standard.StandardDialect;
import io.idempotent.internal.store.sql.statement.NamedSql;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.spi.Owner;

/** The dialect for MariaDB 10.6 and later, which can set timeouts for a single statement. */
public final class MariaDbDialect extends InnoDbDialect {
    /**
     * Inserts the rows without waiting for a lock. IGNORE skips duplicates. If it skips a row because of another error,
     * that error appears when the row's call tries alone.
     */
    private static final Sql RESERVE_GROUP = Sql.of(Locks.NONE, """
            INSERT IGNORE INTO {reservation} ({call_columns} state, attempt, reserved_at, lease_until, expires_at)
            VALUES ({call_values} 'P', {first_attempt}, {reserved_times}) RETURNING owner, id""");

    /**
     * Tries to end an XA branch that does not exist. That always fails and changes nothing, but the error shows the
     * session's state: "unknown XID" (1397) in an active branch, and "wrong state" (1399) anywhere else. The server
     * handles the error itself, because the driver would log it as a warning.
     */
    private static final String IS_IN_XA_BRANCH = """
            BEGIN NOT ATOMIC DECLARE EXIT HANDLER FOR 1397 SELECT 1; DECLARE EXIT HANDLER FOR 1399 SELECT 0; \
            XA END 'idempotent'; END""";

    /** The statements with which a claim inserts its row. They must not wait for another transaction. */
    private static final List<Sql> CLAIMS = List.of(
            SqlStatement.CLAIM,
            MariaDbBatch.INSERT_RETURNING,
            MySqlClaim.INSERT,
            InnoDbRowClaims.SET_DIGEST_AND_RETIRE);

    /** The statements with which a claim removes its key's old row. They wait a second for another transaction. */
    private static final List<Sql> TAKEOVERS = List.of(ADD_EXPIRED_LEASE, SqlStatement.DISCARD, DISCARD_ENDED);

    private static final String SET_STATEMENT = "SET STATEMENT ";

    /**
     * This variable is a synonym of {@code LAST_INSERT_ID()}. The server restores it after the statement, and its reply
     * still has the id of the new row. MariaDB's manual does not promise that, so {@link #insertsKeepId} tests it.
     */
    private static final String KEEP_ID = "identity = 0, ";

    private static final Sql INSERT_KEEPING_ID =
            Sql.of(Locks.SEVERAL, withSettings(KEEP_ID, SqlStatement.RESERVE.template()));

    private static final int SYNTAX_ERROR = 1064;

    public MariaDbDialect() {
        super("idle_transaction_timeout", "LOCK IN SHARE MODE NOWAIT");
    }

    @Override
    protected OldestVersion oldestVersion() {
        return new OldestVersion("MariaDB", 10, 6);
    }

    @Override
    public Map<String, String> expressions(SqlOptions options) {
        Map<String, String> expressions = new HashMap<>(super.expressions(options));
        expressions.put("lock_seconds", String.valueOf(lockSeconds(options)));
        expressions.put("statement_seconds", String.valueOf(options.statementSeconds()));
        return expressions;
    }

    /**
     * Prefixes the statement with a clause that sets its lock timeout and statement timeout. Returns empty for a
     * statement that can take several locks. The transaction of such a statement also needs a timeout for being idle,
     * which only a session setting can provide.
     */
    @Override
    public Optional<String> withTimeouts(Sql statement, String template) {
        String seconds = statement.equals(RESERVE_GROUP) ? "0" : "{lock_seconds}";
        return statement.locks() == Locks.SEVERAL
                ? Optional.empty()
                : Optional.of(withSettings(lockWait(seconds), template));
    }

    @Override
    public String templateInCallers(Sql statement) {
        if (CLAIMS.contains(statement)) {
            return withSettings("<<INSERTS_KEEP_ID:" + KEEP_ID + ">>" + lockWait("0"), statement.template());
        }
        return TAKEOVERS.contains(statement) ? withSettings(lockWait("1"), statement.template()) : statement.template();
    }

    private static String lockWait(String seconds) {
        return SessionChange.LOCK_TIMEOUT + " = " + seconds + ", ";
    }

    /**
     * Prefixes a statement with a clause that has these settings and a statement timeout. Without the timeout, the
     * statement would wait a day for a locked table.
     */
    private static String withSettings(String settings, String template) {
        return SET_STATEMENT + settings + "max_statement_time = {statement_seconds} FOR " + template;
    }

    /** The driver turns a timeout into a second SET STATEMENT clause, which the server would parse and ignore. */
    @Override
    public Undo setQueryTimeout(Session session, Statement statement, NamedSql sql) throws SQLException {
        return sql.text().startsWith(SET_STATEMENT) ? Undo.NOTHING : super.setQueryTimeout(session, statement, sql);
    }

    @Override
    public boolean insertsKeepId(Session session, Parameters reservation) throws SQLException {
        String before = query(session.connection(), "SELECT LAST_INSERT_ID(" + Long.MAX_VALUE + ")");
        long ofRow = session.insert(INSERT_KEEPING_ID, reservation).orElse(0);
        String after = query(session.connection(), "SELECT LAST_INSERT_ID()");
        execute(session.connection(), "DO LAST_INSERT_ID(0)");
        return ofRow > 0 && after.equals(before);
    }

    @Override
    public Undo preserveGeneratedId(Connection connection) throws SQLException {
        return new SessionChange().keepGeneratedId().applyTo(connection);
    }

    /** Asks the server, because MariaDB's driver does not track XA branches. The statement touches no table. */
    @Override
    public boolean isInXaBranch(Connection connection) throws SQLException {
        try {
            return query(connection, IS_IN_XA_BRANCH).equals("1");
        } catch (SQLException failure) {
            // A session with sql_mode=ORACLE has another syntax for blocks.
            if (failure.getErrorCode() == SYNTAX_ERROR) {
                return false;
            }
            throw failure;
        }
    }

    @Override
    List<Map.Entry<Owner, Insertion>> insertGroup(Session session, List<Parameters> rows) throws SQLException {
        return session.insertAll(RESERVE_GROUP, StandardDialect::inserted, rows);
    }

    @Override
    InnoDbBatch newBatch(Session session) {
        return new MariaDbBatch(this, session);
    }

    @Override
    protected List<Sql> ownStatements() {
        return Stream.concat(super.ownStatements().stream(), Stream.of(MariaDbBatch.INSERT_RETURNING))
                .toList();
    }

    /** Changes nothing, because on MariaDB the statements of a claim set their own lock timeouts. */
    @Override
    public Undo disableLockWaits(Connection connection) {
        return Undo.NOTHING;
    }
}
