// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.innodb;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.internal.protocol.store.TransactionGuard.Written;
import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.ClaimedRow;
import io.idempotent.internal.store.sql.Insertion;
import io.idempotent.internal.store.sql.RowClaims;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.SqlOptions;
import io.idempotent.internal.store.sql.StatementDialect.Fault;
import io.idempotent.internal.store.sql.Undo;
import io.idempotent.internal.store.sql.admin.AdminStatement;
import io.idempotent.internal.store.sql.standard.StandardDialect;
import io.idempotent.internal.store.sql.standard.StandardRenewal;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.internal.store.sql.statement.TableNames;
import io.idempotent.internal.store.sql.statement.TextEncoding;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;

/**
 * The common base of the dialects for MariaDB and MySQL. InnoDB locks not only rows but also the index gaps between
 * them, so one key can block the keys next to it. The algorithms therefore find rows by id, and check whether a lock
 * really belongs to a call with the same key.
 *
 * <p>A plain INSERT and the unique key decide whether a call is a duplicate. The alternatives cannot: INSERT IGNORE
 * would hide other errors, and the row count of ON DUPLICATE KEY UPDATE depends on the connection's settings.
 */
abstract class InnoDbDialect extends StandardDialect {
    /**
     * The database's time in microseconds since 1970, which is constant within a statement. It uses UTC, because a
     * local time is ambiguous when the clocks are put back.
     */
    static final String MICROS = "TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6))";

    private static final String NOW = "(" + MICROS + " DIV 1000)";

    /**
     * The values for the four time columns of a claim. They refer to {@code reserved_at} instead of repeating the clock
     * expression, which makes the statement faster to parse.
     */
    private static final String CLAIM_TIMES = "{now}, reserved_at, reserved_at, reserved_at + :retention";

    private static final String RESERVED_TIMES =
            "{now}, reserved_at + :lease, GREATEST(reserved_at + :retention, :min_expiry)";

    /**
     * Does the same as {@link SqlStatement#COMPLETE_CLAIM}, but finds the row by its id, because a search by digest
     * would lock an index gap.
     */
    private static final Sql COMPLETE_CLAIM = Sql.of(Locks.SEVERAL, """
            UPDATE {reservation} SET {completed} WHERE id = :id AND owner = :owner""");

    /**
     * Writes a call's result into its claimed row. It serves the usual case, in which the row was inserted with the
     * right state and expiry already. The statement changes no index, and is kept short because driver and server parse
     * it at every call.
     */
    private static final Sql SET_RESULT = Sql.of(Locks.SEVERAL, """
            UPDATE {reservation} SET result = :result, handled_at = {present} WHERE id = :id AND owner = :owner""");

    /**
     * Inserts an already expired row into the lease table for an attempt that has no row there. This prepares the
     * takeover of the attempt's key, whose statement looks up the lease row with a lock. If that lookup found no row,
     * it would lock a gap in the index instead, and block other calls from inserting their leases.
     */
    static final Sql ADD_EXPIRED_LEASE = Sql.of(Locks.SEVERAL, """
            INSERT IGNORE INTO {lease} (reservation_id, owner, lease_until) VALUES (:id, :owner, 0)""");

    /**
     * Deletes a released or expired row in a caller's transaction. It avoids <code>{absent}</code>, which mentions the
     * lease table. MySQL would lock a gap there even for a row that needs no lease, and every reserved call would wait
     * for that transaction to insert its marker.
     */
    static final Sql DISCARD_ENDED = Sql.of(
            Locks.ONE,
            "DELETE FROM {reservation} WHERE id = :id AND owner = :owner AND attempt = :attempt AND {ended}");

    /**
     * The reservation table with a hint to use the primary key. Without the hint, a small table would be scanned, which
     * locks all its rows.
     */
    static final String TABLE = "{reservation} FORCE INDEX (PRIMARY)";

    private static final String LEASES = "{lease} FORCE INDEX (PRIMARY)";

    /**
     * The statements of the purge and of renewals, which must not scan a table either. They would lock the rows of other
     * calls, and wait for them. The queries ask for the owner, because MySQL scans an index that has all their columns.
     */
    private static final Map<Sql, String> BY_IDS = Map.of(
            SqlStatement.UNLOCKED,
            "SELECT id, owner FROM " + TABLE + " WHERE id IN (:ids) FOR UPDATE SKIP LOCKED",
            AdminStatement.PURGE,
            "DELETE {reservation} FROM " + TABLE + " WHERE {absent} AND expires_at <= {now} AND id IN (:ids)",
            SqlStatement.LOCK_LEASES,
            "SELECT reservation_id, owner FROM " + LEASES + " WHERE reservation_id IN (:ids) FOR UPDATE SKIP LOCKED",
            AdminStatement.PURGE_LEASES,
            "DELETE {lease} FROM " + LEASES + " WHERE lease_until < {now} AND reservation_id IN (:ids)",
            StandardRenewal.EXTEND_LEASES,
            "UPDATE " + LEASES + " SET lease_until = {now} + :lease WHERE reservation_id IN (:ids)",
            StandardRenewal.DROP_LEASES,
            "DELETE {lease} FROM " + LEASES + " WHERE reservation_id IN (:ids)");

    static final String OWN_ROWS = " WHERE id IN (:ids) AND owner IN (:owners)";

    private static final Sql RESULT =
            Sql.of(Locks.NONE, "SELECT result FROM {reservation} WHERE id = :id AND owner = :owner");

    /**
     * Reads the results of the rows that this transaction has claimed. It uses FOR UPDATE, because a plain read could
     * establish the snapshot that the rest of the caller's transaction sees.
     */
    private static final Sql RESULTS = Sql.of(Locks.SEVERAL, "SELECT result FROM " + TABLE + OWN_ROWS + " FOR UPDATE");

    private static final Sql CHARSET = Sql.of(Locks.NONE, """
            SELECT CHARSET(MAX(key_text)) FROM {reservation} WHERE 1 = 0""");

    private static final int DUPLICATE_ENTRY = 1062;
    private static final int UNKNOWN_XID = 1397;
    private static final int LOCK_WAIT_TIMEOUT = 1205;
    private static final int LOCKED_NOW = 3572;
    private static final int ROW_CHANGED_SINCE_SNAPSHOT = 1020;

    private final String idleTimeout;
    private final RowClaims rowClaims = new InnoDbRowClaims(this);
    final Sql lockRow;

    /**
     * Creates the dialect with the two pieces of SQL in which MariaDB and MySQL differ.
     *
     * @param idleTimeout the session variable that ends an idle transaction
     * @param noWait the clause that locks a row, or fails at once
     */
    InnoDbDialect(String idleTimeout, String noWait) {
        this.idleTimeout = idleTimeout;
        this.lockRow = Sql.of(Locks.NONE, "SELECT state FROM {reservation} WHERE digest = :digest " + noWait);
    }

    @Override
    public String name() {
        return "mariadb";
    }

    @Override
    public boolean lacksTable(Connection connection, TableNames names, String table) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("SELECT 1 FROM information_schema.tables"
                + " WHERE table_schema = COALESCE(?, DATABASE()) AND table_name = ?")) {
            query.setString(1, names.schema().orElse(null));
            query.setString(2, table);
            try (ResultSet found = query.executeQuery()) {
                return !found.next();
            }
        }
    }

    @Override
    public Map<String, String> expressions(SqlOptions options) {
        return Map.of(
                "now",
                NOW,
                "present",
                NOW,
                "limit",
                "LIMIT :limit",
                "claim_times",
                CLAIM_TIMES,
                "reserved_times",
                RESERVED_TIMES,
                "first_attempt",
                ONE_UNLESS_EXPIRED);
    }

    @Override
    public String template(Sql statement) {
        return BY_IDS.getOrDefault(statement, statement.template());
    }

    /** At InnoDB's default of 50, MySQL splits and merges the same pages again and again, and logs each merge. */
    @Override
    public String improve(String object, String ddl) {
        return object.equals(TableNames.DEFAULT.reservation()) ? ddl + " COMMENT = 'MERGE_THRESHOLD=40'" : ddl;
    }

    @Override
    public List<String> scriptsForNewTables() {
        return List.of("migration-4.sql");
    }

    @Override
    protected List<Sql> ownStatements() {
        return Stream.of(
                        super.ownStatements(),
                        EMPTY_WRITES,
                        InnoDbRowClaims.STATEMENTS,
                        InnoDbTakeover.STATEMENTS,
                        List.of(MySqlClaim.INSERT, MySqlClaim.DELETE),
                        List.of(
                                RESULT,
                                RESULTS,
                                InnoDbCompleter.SAME_RESULT,
                                InnoDbCompleter.OWN_RESULTS,
                                InnoDbBatch.CLOCK),
                        List.of(ADD_EXPIRED_LEASE, DISCARD_ENDED),
                        List.of(COMPLETE_CLAIM, SET_RESULT, InnoDbBatch.READ, lockRow))
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Sets the lock timeout and the idle timeout, in whole seconds. Both are session settings, which are restored
     * before the connection returns to the application's pool. They are restored before the commit, so if the process
     * freezes in that short interval, only the server's own idle timeout ends the transaction.
     */
    @Override
    public Undo setTimeouts(Connection connection, SqlOptions options) throws SQLException {
        long idleSeconds = options.idleTransactionTimeout().toSeconds();
        return new SessionChange()
                .set(SessionChange.LOCK_TIMEOUT, lockSeconds(options))
                .set(idleTimeout, idleSeconds)
                .applyTo(connection);
    }

    static long lockSeconds(SqlOptions options) {
        return Math.max(1, options.lockWait().toSeconds());
    }

    /**
     * Runs the statement with {@code executeUpdate()}. With {@code execute()}, MySQL's driver would first ask the
     * server whether the session is read-only.
     */
    @Override
    public int executeUpdate(PreparedStatement statement) throws SQLException {
        return statement.executeUpdate();
    }

    /** Runs the statement in auto-commit mode, because a transaction would take three more round trips. */
    @Override
    public <T> T writeApart(Session.Runner runner, Session.SqlFunction<Session, T> work) throws Exception {
        return runner.inAutoCommit(work);
    }

    @Override
    protected OptionalLong insertReservation(Session session, Parameters values) throws SQLException {
        return insertInTime(session, any -> super.insertReservation(session, values));
    }

    /** A lock or a rejected row undoes the whole statement here, but leaves the transaction usable. */
    @Override
    public Optional<GroupInsert> groupInsert() {
        return Optional.of((session, rows) -> {
            try {
                return insertInTime(session, any -> insertGroup(session, rows));
            } catch (SQLException failure) {
                if (isRejection(failure) || fault(failure) == Fault.LOCKED) {
                    return List.of();
                }
                throw failure;
            }
        });
    }

    abstract List<Map.Entry<Owner, Insertion>> insertGroup(Session session, List<Parameters> rows) throws SQLException;

    /**
     * Inserts reservations, and throws if that took as long as the statement timeout. The timeout may have cut short
     * the wait for a semi-synchronous replica. The server can then still report success, although the replica has not
     * confirmed the rows.
     */
    private static <T> T insertInTime(Session session, Session.SqlFunction<Session, T> insert) throws SQLException {
        long begin = System.nanoTime();
        T result = insert.apply(session);
        if (TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begin)
                >= session.options().statementSeconds()) {
            throw new SQLTimeoutException("The reservation took longer than the statement timeout");
        }
        return result;
    }

    /**
     * Skips the read before the insert if nothing is known about the key. Most keys are new, and if the insert does
     * fail as a duplicate, its locks are released a moment later.
     */
    @Override
    public boolean readsFirst(KeyHint hint, boolean isClaim, Callable<Boolean> isSerializable) throws Exception {
        return hint != KeyHint.UNKNOWN && super.readsFirst(hint, isClaim, isSerializable);
    }

    /**
     * Tries to lock the key's row without waiting, to find out whether a call holds the key. A lock timeout alone does
     * not prove that: after a rejected insert, InnoDB locks the gap beside the existing row until that transaction
     * ends, so inserts of unused neighbouring keys wait, too. Returns false if the key has no row, or a released row
     * that nobody has locked.
     */
    @Override
    public boolean isLockedByCall(Session session, Digest digest) throws SQLException {
        requireWritableTables(session);
        try {
            return session.first(lockRow, row -> !"R".equals(row.getString(1)), Parameters.of("digest", digest))
                    .orElse(false);
        } catch (SQLException failure) {
            if (fault(failure) == Fault.LOCKED) {
                return true;
            }
            throw failure;
        }
    }

    @Override
    protected InnoDbClaim newClaim(Session session, Claim claim) {
        return new InnoDbClaim(this, session, claim);
    }

    @Override
    @SuppressWarnings("try") // the resource is only there to be closed
    public Acquisition claim(Session session, Claim claim) throws SQLException {
        if (!claim.isLock()) {
            return super.claim(session, claim);
        }
        try (Undo lockWaits = disableLockWaits(session.connection());
                Undo snapshotIsolation = rowClaims.allowNewerRows(session)) {
            return newClaim(session, claim).run();
        }
    }

    @Override
    public Optional<RowClaims> rowClaims() {
        return Optional.of(rowClaims);
    }

    abstract InnoDbBatch newBatch(Session session);

    @Override
    protected List<Acquisition> claimInOrder(Session session, List<Claim> claims) throws SQLException {
        List<Acquisition> replies = new ArrayList<>();
        for (List<Claim> chunk : chunks(claims)) {
            if (shouldContinue(replies)) {
                replies.addAll(newBatch(session).run(chunk));
            }
        }
        return replies;
    }

    @Override
    public boolean completeClaim(Session session, Hold hold, Parameters completion) throws SQLException {
        Optional<ClaimedRow> row = session.resource(hold.owner(), ClaimedRow.class);
        if (row.isEmpty()) {
            return false;
        }
        Sql update = row.get().lacksOnlyResult(completion) ? SET_RESULT : COMPLETE_CLAIM;
        return session.update(update, completion.and("id", row.get().id())) == 1;
    }

    @Override
    public Optional<Completer> deferCompletions(Session session) throws SQLException {
        return InnoDbCompleter.begin(session);
    }

    @Override
    public Optional<Session.SqlFunction<Session, Boolean>> setSavepoint(Session session) throws SQLException {
        return Optional.of(InnoDbSavepoint.set(session)::release);
    }

    @Override
    public Written findCompletion(Session session, Hold hold) throws SQLException {
        Optional<ClaimedRow> row = session.resource(hold.owner(), ClaimedRow.class);
        if (row.isEmpty()) {
            return super.findCompletion(session, hold);
        }
        Parameters claim = Parameters.of("id", row.get().id()).and("owner", hold.owner());
        return session.first(RESULT, StandardDialect::written, claim).orElse(Written.ABSENT);
    }

    @Override
    protected List<Written> findCompletions(Session session, List<Hold> chunk) throws SQLException {
        List<Hold> claims =
                chunk.stream().filter(hold -> hold.fence().isEmpty()).toList();
        return claims.isEmpty() ? List.of() : session.find(RESULTS, StandardDialect::written, ownRows(session, claims));
    }

    /**
     * Returns the ids and owners of the rows that the current transaction has claimed, as parameters for the condition
     * {@link #OWN_ROWS}.
     */
    static Parameters ownRows(Session session, List<Hold> claims) {
        List<Long> ids = claims.stream()
                .map(hold -> session.resource(hold.owner(), ClaimedRow.class)
                        .orElseThrow()
                        .id())
                .toList();
        return Parameters.of("ids", ids)
                .and("owners", claims.stream().map(Hold::owner).toList());
    }

    /**
     * Classifies an error by its error code before its SQLState, because MySQL's driver gives a lock timeout the
     * SQLState of a deadlock.
     */
    @Override
    public Fault fault(SQLException error) {
        return switch (error.getErrorCode()) {
            case DUPLICATE_ENTRY -> Fault.DUPLICATE;
            case LOCK_WAIT_TIMEOUT, LOCKED_NOW -> Fault.LOCKED;
            case ROW_CHANGED_SINCE_SNAPSHOT -> Fault.TRANSIENT;
            default -> "40001".equals(error.getSQLState()) ? Fault.TRANSIENT : Fault.OTHER;
        };
    }

    @Override
    public boolean isSnapshotConflict(SQLException error) {
        return error.getErrorCode() == ROW_CHANGED_SINCE_SNAPSHOT;
    }

    @Override
    public boolean holdsReadLocks(Session session) throws SQLException {
        return session.connection().getTransactionIsolation() == Connection.TRANSACTION_SERIALIZABLE;
    }

    @Override
    public String serverName(Session session) throws SQLException {
        return query(session.connection(), "SELECT CONCAT_WS('/', @@hostname, @@port, DATABASE())");
    }

    /**
     * Returns the encoding for the character set of the key column. The schema script uses utf8mb4, but tables from an
     * administrator's own DDL can have a smaller character set.
     */
    @Override
    public TextEncoding encoding(Session session) throws SQLException {
        String charset =
                session.first(CHARSET, row -> row.getString(1), Parameters.NONE).orElseThrow();
        return switch (charset) {
            case "utf8mb4", "utf16", "utf16le", "utf32", "gb18030" -> TextEncoding.UNICODE;
            case "binary" -> TextEncoding.UNICODE.countingBytes();
            case "utf8", "utf8mb3", "ucs2" -> TextEncoding.storing(Character::isBmpCodePoint);
            case "latin1" -> TextEncoding.of("windows-1252");
            case "latin7" -> TextEncoding.of("ISO-8859-13");
            default -> TextEncoding.of(charset);
        };
    }

    /**
     * Runs DDL with a {@code lock_wait_timeout} of one second. DDL waits for a metadata lock, to which InnoDB's lock
     * timeout does not apply.
     */
    @Override
    @SuppressWarnings("try") // the resource is only there to be closed
    public void executeDdl(Connection connection, String ddl) throws SQLException {
        try (Undo timeout = new SessionChange().set("lock_wait_timeout", 1).applyTo(connection)) {
            execute(connection, ddl);
        }
    }

    /**
     * Parses the statement with an explicit PREPARE on the server, because both drivers prepare statements in the
     * client by default.
     */
    @Override
    public void parse(Connection connection, String text) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("PREPARE idempotent_check FROM " + literal(text));
            statement.execute("DEALLOCATE PREPARE idempotent_check");
        }
    }

    private static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /**
     * Queries the server for its version. The driver's metadata is not used, because it has the version from the
     * connection handshake, in which MariaDB and proxies disguise the real one.
     */
    @Override
    protected String version(Connection connection) throws SQLException {
        return query(connection, "SELECT VERSION()");
    }

    /** MySQL's driver reports every MariaDB server as MySQL, and often with version 5.5. */
    @Override
    public Optional<String> realProduct(Connection connection) throws SQLException {
        String version = version(connection);
        String majorAndMinor = Stream.of(version.split("[.-]")).limit(2).collect(Collectors.joining("."));
        return Optional.of((version.contains("MariaDB") ? "MariaDB " : "MySQL ") + majorAndMinor);
    }

    @Override
    public Optional<String> compatibleProduct(Session session) throws SQLException {
        // Search both the version that the query returns and the one from the connection handshake. Vitess may forward
        // the query to the MySQL server behind it, and then only the handshake contains the name Vitess.
        Connection connection = session.connection();
        String versions = version(connection) + " " + connection.getMetaData().getDatabaseProductVersion();
        return Stream.of("TiDB", "Vitess")
                .filter(name -> versions.contains("-" + name))
                .findFirst();
    }

    @Override
    public Optional<String> remedyForMissingXaCodes(Connection connection) throws SQLException {
        return connection.getMetaData().getDriverName().startsWith("MariaDB") && hasXaBranch(connection)
                ? Optional.of("Use a pool without XA, or MySQL's driver with com.mysql.cj.jdbc.MysqlXADataSource")
                : Optional.empty();
    }

    /**
     * Returns whether a connection of MariaDB's driver is in an XA branch. On MySQL and in Oracle mode,
     * {@link #isInXaBranch} cannot tell, so this method provokes an error there, which the driver logs. It does the same
     * if a proxy rejects the query of that method.
     */
    private boolean hasXaBranch(Connection connection) {
        try {
            if (this instanceof MariaDbDialect
                    && !query(connection, "SELECT @@sql_mode").contains("ORACLE")) {
                return isInXaBranch(connection);
            }
        } catch (SQLException rejected) {
            // The plain statement below answers instead.
        }
        try (Statement statement = connection.createStatement()) {
            return statement.execute("XA END 'idempotent'");
        } catch (SQLException expected) {
            return expected.getErrorCode() == UNKNOWN_XID;
        }
    }

    @Override
    public List<String> unsafeSettings(Session session) throws SQLException {
        return query(session.connection(), "SELECT @@GLOBAL.innodb_rollback_on_timeout + 0")
                        .equals("0")
                ? List.of()
                : List.of("The database rolls back whole transactions when one statement waits too long for a lock"
                        + " (innodb_rollback_on_timeout), and an idempotent call would undo its caller's earlier work."
                        + " Switch that off.");
    }

    @Override
    public Optional<String> resultLimit(Session session, int maxResult) throws SQLException {
        return PacketLimit.of(session).warning(maxResult);
    }

    @Override
    public Bytes fitted(Session session, Bytes outcome) throws SQLException {
        return PacketLimit.fitted(session, outcome);
    }
}
