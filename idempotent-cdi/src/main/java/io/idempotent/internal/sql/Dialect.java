// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;

import io.idempotent.internal.sql.Sql.Locks;
import io.idempotent.internal.sql.SqlDatabase.Options;
import io.idempotent.internal.store.KeyHint;
import io.idempotent.internal.store.TransactionGuard.Written;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;

/**
 * Everything that the store leaves to a database: wording, timeouts, binding, errors, and the algorithms that depend on how
 * it locks. One instance serves one database. Thread-safe.
 */
public interface Dialect {

    /** What a database error means. Of several errors in one failure, the one listed first counts. */
    enum Fault {
        /** A unique value exists already. */
        DUPLICATE,
        /** The database asks to try again in a new transaction. */
        TRANSIENT,
        /** A lock timeout that has rolled back the whole transaction. In the caller's transaction it never means "in progress". */
        ROLLED_BACK,
        /** Another transaction held a row for longer than the lock timeout. Only the statement has failed. */
        LOCKED,
        /** Anything else. Never to be read as one of the others. */
        OTHER;

        /** For a transaction of the library, which is rolled back after either kind. */
        public boolean isLockTimeout() {
            return this == LOCKED || this == ROLLED_BACK;
        }
    }

    /** The folder of the schema scripts. */
    String name();

    // Statements

    /**
     * The values of all placeholders but the tables. Shared statements use <code>{now}</code> (milliseconds since 1970, constant in a
     * statement and not later than what it sees), <code>{present}</code> (the same, as late as the database can tell) and
     * <code>{limit}</code> (at most as many rows as <code>:limit</code> says).
     */
    Map<String, String> placeholders(Options options);

    /** The template of a statement in a transaction of the library. */
    String template(Sql statement);

    /** The same in the caller's transaction, where it must not wait for calls with other keys. */
    String templateInCallers(Sql statement);

    /** Binds {@link Bytes}, a number, a string, or an empty {@link Optional} for NULL. */
    void bind(PreparedStatement statement, int index, String name, Object value) throws SQLException;

    /** The values of the parameters that the dialect's own expressions have added to a statement. */
    default Parameters parameters(Session session, NamedSql sql) throws SQLException {
        return Parameters.NONE;
    }

    /** Runs a statement that changes rows, and returns how many. Some statements return that number, in no row or one. */
    default int executeUpdate(PreparedStatement statement) throws SQLException {
        if (!statement.execute()) {
            return statement.getUpdateCount();
        }
        try (ResultSet count = statement.getResultSet()) {
            return count.next() ? count.getInt(1) : 0;
        }
    }

    Fault fault(SQLException error);

    // Timeouts

    /** The template in a form that needs no {@link #setTimeouts} before it, if there is one. That saves round trips. */
    Optional<String> withTimeouts(Locks locks, String template);

    /**
     * Limits how long the following statements wait for locks and, if the database can, how long the transaction keeps its
     * locks while it is idle. Only called in a transaction of the library.
     */
    Undo setTimeouts(Connection connection, Options options) throws SQLException;

    /** Limits how long one statement runs. */
    Undo setQueryTimeout(Statement statement, NamedSql sql, Options options) throws SQLException;

    // Algorithms

    /** Reads the row of a key with its lease. */
    default Optional<Row> read(Session session, Digest digest) throws SQLException {
        return session.first(SqlStatement.READ, Row::read, Parameters.of("digest", digest));
    }

    /** The retention with which a row is inserted. It may include the {@link RetentionMargin}. */
    default Duration initialRetention(Reservation reservation) {
        return reservation.retention();
    }

    /** Inserts a reservation with the parameters of {@link SqlStatement#RESERVE}, in a transaction of the library. */
    Insertion reserve(Session session, Parameters values) throws SQLException;

    /** Commits one statement, such as {@link #reserve}, in auto-commit mode if its timeouts work there. */
    default <T> T writeApart(SqlDatabase database, Session.SqlFunction<Session, T> work) throws Exception {
        return database.inNewTransaction(work);
    }

    /**
     * Whether to read a key before inserting it. A duplicate then takes one round trip and no lock, and a first call takes one more.
     * But a claim's read can fix the snapshot of its method, and at SERIALIZABLE a read of a new key can fail the commits of others.
     */
    default boolean readsFirst(KeyHint hint, boolean isClaim, Callable<Boolean> isSerializable) throws Exception {
        return switch (hint) {
            case NEW -> false;
            case UNKNOWN -> !isClaim && !isSerializable.call();
            case REPEATED, RECURRING -> isClaim || !isSerializable.call();
            case COMPLETED -> true;
        };
    }

    /** {@link SqlStatement#RESERVE} with a commit that does not wait for the disk, if a transaction can choose that. */
    default Optional<Sql> asyncReserve() {
        return Optional.empty();
    }

    /**
     * After a write has met a lock: whether a call with this key holds it. False if it is a neighbour's, or is seen to have ended.
     *
     * @throws SQLException also if the whole table is locked
     */
    boolean isLockedByCall(Session session, Digest digest) throws SQLException;

    /** Claims a key in the caller's transaction. It waits for another one not at all, or up to the lock timeout. */
    Acquisition claim(Session session, Claim claim) throws SQLException;

    /** Claims different keys in their order. The replies end with the first one that is neither acquired nor succeeded. */
    List<Acquisition> claimAll(Session session, List<Claim> claims) throws SQLException;

    /**
     * Completes a reservation.
     *
     * @param completion the parameters of {@link SqlStatement#COMPLETE}
     * @return whether the row was this owner's, and in progress
     */
    boolean complete(Session session, Parameters completion) throws SQLException;

    /**
     * Completes a claim in the transaction that made it.
     *
     * @param completion the parameters of {@link SqlStatement#COMPLETE_CLAIM}
     * @return whether the row was this owner's
     */
    boolean completeClaim(Session session, Hold hold, Parameters completion) throws SQLException;

    /** Begins a batch whose claims are completed together, if the database can show a rollback without them. */
    default Optional<Completer> deferCompletions(Session session) throws SQLException {
        return Optional.empty();
    }

    /** Sets a savepoint, if that is cheap. The function releases it, and returns false if it was gone. */
    default Optional<Session.SqlFunction<Session, Boolean>> setSavepoint(Session session) throws SQLException {
        return Optional.empty();
    }

    /** Completes the claims of a batch after its last item. */
    interface Completer {
        /** Stores successes. Returns false if the database may have rolled an item back. */
        boolean complete(Session session, Map<Hold, Completion> completions) throws SQLException;
    }

    /** Looks for a completion in the transaction that wrote it. */
    default Written findCompletion(Session session, Hold hold) throws SQLException {
        return read(session, hold.digest())
                .filter(row -> row.isCompletedBy(hold))
                .map(row -> Written.of(row.outcome()))
                .orElse(Written.ABSENT);
    }

    /** Returns true if the transaction sees only the claim of one of its completions. */
    boolean hasProvisional(Session session, List<Hold> completed) throws SQLException;

    /** Renews leases in a transaction of the library. An owner without an entry in the result has lost its key. */
    Map<Owner, Renewal.Answer> renew(Session session, List<Renewal> renewals) throws SQLException;

    /** Divides the ids of a purge's batch into those that are deleted in one transaction. */
    default List<List<Long>> purgeTransactions(List<Long> rows) {
        return List.of(rows);
    }

    /**
     * If an error aborts the whole transaction on this database: a test for that state, which needs no round trip and is valid
     * until the transaction ends.
     */
    Optional<BooleanSupplier> watchForAbort(Connection connection) throws SQLException;

    /** Names the aborted transactions of all sessions of this user. Throws if the server does not show them. */
    default List<String> abortedTransactions(Session session) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    /**
     * Returns a value that changes with each commit and rollback, but not with a rollback to a savepoint. It may be
     * empty while the transaction has no writes.
     */
    default Optional<String> transactionId(Session session) throws SQLException {
        return Optional.empty();
    }

    /** Returns true if a claim of this key would wait for a lock, and the database can report that at once. */
    default boolean claimWouldWait(Session session, Digest digest) throws SQLException {
        return false;
    }

    // Startup

    /** The schema in which statements find a table; empty if there is no such table, or if that is always the connection's schema. */
    Optional<String> schemaOf(Connection connection, String table) throws SQLException;

    /**
     * Runs DDL on a connection in auto-commit mode. It waits for open transactions only briefly, because the calls of all nodes
     * queue behind it.
     */
    void executeDdl(Connection connection, String ddl) throws SQLException;

    /** What the server calls itself and this database. A copy elsewhere has another name. */
    String serverName(Session session) throws SQLException;

    /** Which strings the tables can store. */
    TextEncoding encoding(Session session) throws SQLException;

    /** Every statement that the store sends to this database after startup. */
    List<Sql> statements();

    /** Has the database parse a statement without running it. */
    void parse(Connection connection, String text) throws SQLException;

    /** A sentence that names the server's version and the oldest supported one, if the server is older. */
    Optional<String> unsupportedVersion(Session session) throws SQLException;

    /** A sentence for the log, if the project's tests have not run on this product. */
    default Optional<String> untested() {
        return Optional.empty();
    }

    /** Whether the driver can {@link #parse} a statement without running it. */
    default boolean canParse(Session session) throws SQLException {
        return true;
    }

    /** The server's real name, if it is a known product that reports the name of this dialect's database. */
    default Optional<String> compatibleProduct(Session session) throws SQLException {
        return Optional.empty();
    }

    /** Settings of the database under which the protocol is not safe, one sentence each, with the remedy. */
    List<String> unsafeSettings(Session session) throws SQLException;

    /** A sentence with the remedy, if a setting of the database rejects some results up to this size. */
    Optional<String> resultLimit(Session session, int maxResult) throws SQLException;
}
