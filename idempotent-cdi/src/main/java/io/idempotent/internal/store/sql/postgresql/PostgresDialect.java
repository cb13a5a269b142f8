// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.postgresql;

import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.idempotent.Recovery;
import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.internal.protocol.store.RetentionMargin;
import io.idempotent.internal.store.sql.AbortWatch;
import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.Insertion;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.SqlOptions;
import io.idempotent.internal.store.sql.Undo;
import io.idempotent.internal.store.sql.standard.OldestVersion;
import io.idempotent.internal.store.sql.standard.StandardDialect;
import io.idempotent.internal.store.sql.standard.StandardRenewal;
import io.idempotent.internal.store.sql.standard.StatementTimer;
import io.idempotent.internal.store.sql.statement.NamedSql;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.internal.store.sql.statement.TextEncoding;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;

/**
 * The dialect for PostgreSQL 12 and later. Any SQL error aborts the whole transaction there, so no algorithm provokes
 * one. Inserts use ON CONFLICT, and claims take an advisory lock instead of waiting for an uncommitted row.
 */
public final class PostgresDialect extends StandardDialect {

    private static final Sql LOCK_FOR_WRITING =
            Sql.of(Locks.NONE, "LOCK TABLE {reservation}, {lease} IN ROW EXCLUSIVE MODE NOWAIT");

    private static final String ADDRESS =
            "inet_server_addr(), inet_server_port(), current_database(), current_schema()";

    private final PostgresCompletion completions = new PostgresCompletion();
    private final PostgresLockBudget locks = new PostgresLockBudget();
    private final PostgresAborts aborts = new PostgresAborts();

    @Override
    public String name() {
        return "postgresql";
    }

    @Override
    protected OldestVersion oldestVersion() {
        return new OldestVersion("PostgreSQL", 12, 0);
    }

    /**
     * Returns PostgreSQL's placeholders. <code>{timeouts}</code> is a condition that sets the lock timeout and the idle
     * timeout for the transaction, before the statement looks for rows.
     */
    @Override
    public Map<String, String> expressions(SqlOptions options) {
        String timeouts =
                "(SELECT set_config('lock_timeout', '" + options.lockWait().toMillis()
                        + "', TRUE) || set_config('idle_in_transaction_session_timeout', '"
                        + options.idleTransactionTimeout().toMillis() + "', TRUE)) IS NOT NULL";
        return Map.of(
                "now",
                PostgresStatements.NOW,
                "present",
                PostgresStatements.PRESENT,
                "limit",
                "LIMIT :limit",
                "call_values",
                PostgresStatements.CALL_VALUES,
                "this_row",
                PostgresStatements.THIS_ROW,
                "timeouts",
                timeouts);
    }

    @Override
    public String template(Sql statement) {
        return PostgresStatements.TEMPLATES.getOrDefault(statement, statement.template());
    }

    @Override
    public String templateInCallers(Sql statement) {
        return PostgresStatements.TEMPLATES_IN_CALLERS.getOrDefault(statement, template(statement));
    }

    @Override
    public ResultSet executeQuery(PreparedStatement statement, NamedSql sql) throws SQLException {
        return PostgresLastValue.executeQuery(statement, sql.text());
    }

    @Override
    public boolean lacksSpareSequence(Connection connection, String sequence) throws SQLException {
        return !PostgresLastValue.isUsable(connection, sequence);
    }

    @Override
    public String improve(String object, String ddl) {
        return object.equals("ix_idem_lease_end")
                ? "CREATE INDEX IF NOT EXISTS ix_idem_lease_end ON idempotency_reservation (lease_until) WHERE recovery = 'D'"
                : ddl;
    }

    @Override
    public boolean hasNarrowLeaseIndex(Connection connection, String table) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("""
                SELECT 1 FROM pg_index
                WHERE indrelid = to_regclass(?) AND indisvalid AND pg_get_expr(indpred, indrelid) = '(recovery = ''D''::bpchar)'""")) {
            statement.setString(1, table);
            try (ResultSet found = statement.executeQuery()) {
                return found.next();
            }
        }
    }

    @Override
    protected List<Sql> ownStatements() {
        return List.of(
                PostgresStatements.RESERVE_ASYNC,
                PostgresStatements.TAKE_OVER_RELEASED,
                PostgresStatements.RENEW,
                PostgresClaim.INSERT,
                PostgresClaim.LOCK,
                PostgresCompletion.UPDATE_RESERVATION,
                PostgresCompletion.UPDATE_CLAIM,
                PostgresBatch.CLAIM,
                PostgresBatch.READ,
                LOCK_FOR_WRITING,
                PostgresBatch.READ_UNLESS_SERIALIZABLE,
                PostgresLockBudget.LOCK_TABLE);
    }

    /**
     * Binds a parameter, and binds a list as an SQL array. Binary values must be passed as {@code byte[][]}, because
     * the driver recognises them only by that class.
     */
    @Override
    public void bind(PreparedStatement statement, int index, String name, Object value) throws SQLException {
        if (value instanceof List<?> values) {
            statement.setArray(index, createArray(statement.getConnection(), values));
        } else {
            super.bind(statement, index, name, value);
        }
    }

    /**
     * Converts a list to an SQL array, whose type follows from the first element. The list is never empty, and only
     * lists of bytes contain NULLs.
     */
    private static Array createArray(Connection connection, List<?> values) throws SQLException {
        Object first = values.get(0);
        if (first instanceof Bytes || first instanceof Optional) {
            byte[][] arrays = new byte[values.size()][];
            for (int i = 0; i < arrays.length; i++) {
                if (values.get(i) instanceof Bytes bytes) {
                    arrays[i] = bytes.toArray();
                }
            }
            return connection.createArrayOf("bytea", arrays);
        }
        if (first instanceof Number) {
            Long[] numbers =
                    values.stream().map(value -> ((Number) value).longValue()).toArray(Long[]::new);
            return connection.createArrayOf("int8", numbers);
        }
        String[] strings = values.stream().map(Object::toString).toArray(String[]::new);
        return connection.createArrayOf("varchar", strings);
    }

    @Override
    public Fault fault(SQLException error) {
        return switch (String.valueOf(error.getSQLState())) {
            case "23505" -> Fault.DUPLICATE;
            case "40001", "40P01" -> Fault.TRANSIENT;
            case "55P03" -> Fault.LOCKED;
            default -> Fault.OTHER;
        };
    }

    @Override
    public Optional<String> withTimeouts(Sql statement, String template) {
        if (template.contains("{timeouts}")) {
            return Optional.of(template);
        }
        return statement.locks() == Locks.ONE
                ? Optional.of(template + " AND {timeouts}")
                : super.withTimeouts(statement, template);
    }

    /** Sets the lock timeout and the idle timeout. Both end with the transaction, so nothing has to be restored. */
    @Override
    public Undo setTimeouts(Connection connection, SqlOptions options) throws SQLException {
        execute(
                connection,
                "SET LOCAL lock_timeout = " + options.lockWait().toMillis()
                        + "; SET LOCAL idle_in_transaction_session_timeout = "
                        + options.idleTransactionTimeout().toMillis());
        return Undo.NOTHING;
    }

    @Override
    public Undo setQueryTimeout(Session session, Statement statement, NamedSql sql) throws SQLException {
        return StatementTimer.SHARED.watch(
                statement, Duration.ofSeconds(session.options().statementSeconds()));
    }

    /**
     * Changes no setting, because a claim on PostgreSQL does not wait for another claim anyway. It first tries to take
     * an advisory lock on the key, and gives up at once if another transaction has that lock.
     */
    @Override
    public Undo disableLockWaits(Connection connection) {
        return Undo.NOTHING;
    }

    /**
     * Adds a small {@link RetentionMargin} to the retention of a new row. A call that completes within that margin can
     * leave the row's expiry unchanged, which saves an index update. Operations with {@code Recovery.RECONCILE} get no
     * margin, because completing their rows updates an index anyway.
     */
    @Override
    public Duration initialRetention(Reservation reservation) {
        return reservation.recovery() == Recovery.RECONCILE
                ? reservation.retention()
                : RetentionMargin.addedTo(reservation.retention());
    }

    @Override
    public Insertion reserve(Session session, Parameters values) throws SQLException {
        return Insertion.of(session.insert(SqlStatement.RESERVE, values));
    }

    /**
     * Runs the statement in auto-commit mode. That works because the statement sets the timeouts for its own implicit
     * transaction.
     */
    @Override
    public <T> T writeApart(Session.Runner runner, Session.SqlFunction<Session, T> work) throws Exception {
        return runner.inAutoCommit(work);
    }

    /**
     * Finds out, after a lock timeout, whether a call with the same key holds the lock. Throws if a whole table is
     * locked. Otherwise the lock was on this key's row, because PostgreSQL does not lock index gaps, and the result is
     * normally true.
     *
     * <p>The exception is a row that is released or past its retention, which no attempt owns. For such a row, the
     * result is true only if another claim has the key's advisory lock.
     */
    @Override
    public boolean isLockedByCall(Session session, Digest digest) throws SQLException {
        session.update(LOCK_FOR_WRITING, Parameters.NONE);
        boolean hasNoOwner = read(session, digest)
                .filter(row -> row.canBeTakenOver() && row.state() != Row.State.IN_PROGRESS)
                .isPresent();
        return !hasNoOwner || !PostgresClaim.lockKey(session, digest);
    }

    /**
     * Skips the read before the insert if nothing is known about the key. On PostgreSQL the insert of a duplicate
     * causes no error and leaves no lock.
     */
    @Override
    public boolean readsFirst(KeyHint hint, boolean isClaim, Callable<Boolean> isSerializable) throws Exception {
        return hint != KeyHint.UNKNOWN && super.readsFirst(hint, isClaim, isSerializable);
    }

    @Override
    public Optional<GroupInsert> groupInsert() {
        return Optional.of((session, rows) ->
                session.find(PostgresStatements.RESERVE_GROUP, StandardDialect::inserted, Parameters.arrays(rows)));
    }

    @Override
    public Optional<Sql> takeOverReleased() {
        return Optional.of(PostgresStatements.TAKE_OVER_RELEASED);
    }

    @Override
    public Optional<Sql> asyncReserve() {
        return Optional.of(PostgresStatements.RESERVE_ASYNC);
    }

    @Override
    public Acquisition claim(Session session, Claim claim) throws SQLException {
        Acquisition reply = new PostgresClaim(this, session, claim).run();
        if (reply instanceof Acquisition.Acquired) {
            locks.take(session, 1);
        } else {
            locks.takeForDuplicate(session);
        }
        return reply;
    }

    @Override
    public List<Acquisition> claimAll(Session session, List<Claim> claims) throws SQLException {
        return PostgresBatch.claim(session, claims, locks, claim -> new PostgresClaim(this, session, claim).run());
    }

    @Override
    public boolean isSnapshotConflict(SQLException error) {
        return "40001".equals(error.getSQLState());
    }

    @Override
    public boolean complete(Session session, Parameters completion) throws SQLException {
        return session.isOwn() ? super.complete(session, completion) : completions.ofReservation(session, completion);
    }

    @Override
    public boolean completeClaim(Session session, Hold hold, Parameters completion) throws SQLException {
        return completions.ofClaim(session, completion);
    }

    /** Renews all leases with one statement, and so in one round trip. */
    @Override
    public Map<Owner, Renewal.Answer> renew(Session session, List<Renewal> renewals) throws SQLException {
        Parameters leases = Parameters.arrays(
                renewals.stream().map(StandardRenewal::parameters).toList());
        List<Map.Entry<Owner, Renewal.Answer>> answers =
                session.find(PostgresStatements.RENEW, PostgresDialect::readRenewalAnswer, leases);
        return answers.stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (first, second) -> second));
    }

    private static Map.Entry<Owner, Renewal.Answer> readRenewalAnswer(ResultSet row) throws SQLException {
        Owner owner = Row.owner(row.getBytes("owner"));
        return Map.entry(owner, row.getBoolean("confirmed") ? Renewal.Answer.CONFIRMED : Renewal.Answer.UNKNOWN);
    }

    @Override
    public Optional<Supplier<AbortWatch.State>> watchForAbort(Connection connection) throws SQLException {
        return Optional.of(aborts.watch(connection));
    }

    @Override
    public List<String> abortedTransactions(Session session) throws SQLException {
        return PostgresAborts.list(session);
    }

    @Override
    public List<String> unsafeSettings(Session session) throws SQLException {
        return PostgresPartitions.problem(session).stream().toList();
    }

    @Override
    public Optional<String> schemaOf(Connection connection, String table) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(
                "SELECT n.nspname FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE c.oid = to_regclass(?)")) {
            statement.setString(1, table);
            try (ResultSet found = statement.executeQuery()) {
                return found.next() ? Optional.of(found.getString(1)) : Optional.empty();
            }
        }
    }

    /**
     * Runs DDL with a lock timeout of 250 ms, which is shorter than a call's lock timeout. The setting and the DDL run
     * in one implicit transaction, with which the setting ends.
     */
    @Override
    public void executeDdl(Connection connection, String ddl) throws SQLException {
        execute(connection, "SELECT set_config('lock_timeout', '250', TRUE); " + ddl);
    }

    @Override
    public Optional<Long> tableId(Connection connection, String table) throws SQLException {
        try (PreparedStatement query =
                connection.prepareStatement("SELECT oid FROM pg_class WHERE oid = to_regclass(CAST(? AS text))")) {
            query.setString(1, table);
            try (ResultSet found = query.executeQuery()) {
                return found.next() ? Optional.of(found.getLong(1)) : Optional.empty();
            }
        }
    }

    /**
     * Returns the server's address, database and schema, and the cluster's identifier if this user may read it.
     * Hardened and hosted servers revoke the function that returns the identifier.
     */
    @Override
    public String serverName(Session session) throws SQLException {
        boolean isAllowed = query(
                        session.connection(),
                        "SELECT COUNT(*) FROM pg_proc WHERE proname = 'pg_control_system' AND has_function_privilege(oid, 'EXECUTE')")
                .equals("1");
        return query(
                session.connection(),
                isAllowed
                        ? "SELECT concat_ws('/', system_identifier, " + ADDRESS + ") FROM pg_control_system()"
                        : "SELECT concat_ws('/', " + ADDRESS + ")");
    }

    /**
     * Returns whether the driver prepares statements on the server. With {@code preferQueryMode=simple}, it writes the
     * values into the statement instead, and prepares nothing.
     */
    @Override
    public boolean canParse(Session session) throws SQLException {
        try (PreparedStatement statement = session.connection().prepareStatement("SELECT current_query(), ?")) {
            statement.setInt(1, 0);
            try (ResultSet sent = statement.executeQuery()) {
                return sent.next() && String.valueOf(sent.getString(1)).contains("$1");
            }
        }
    }

    @Override
    public Optional<String> compatibleProduct(Session session) throws SQLException {
        String version = query(session.connection(), "SELECT version()");
        if (version.contains("CockroachDB")) {
            return Optional.of("CockroachDB");
        }
        return version.contains("-YB-") ? Optional.of("YugabyteDB") : Optional.empty();
    }

    @Override
    public TextEncoding encoding(Session session) throws SQLException {
        String encoding = query(session.connection(), "SHOW server_encoding");
        return switch (encoding) {
            case "UTF8" -> TextEncoding.UNICODE;
            case "SQL_ASCII" -> TextEncoding.UNICODE.countingBytes();
            case "LATIN7" -> TextEncoding.of("ISO-8859-13");
            case "LATIN9" -> TextEncoding.of("ISO-8859-15");
            case "KOI8R" -> TextEncoding.of("KOI8-R");
            case "KOI8U" -> TextEncoding.of("KOI8-U");
            default ->
                TextEncoding.of(encoding.startsWith("WIN") ? "cp" + encoding.substring("WIN".length()) : encoding);
        };
    }
}
