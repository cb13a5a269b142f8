// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.standard;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.idempotent.internal.protocol.store.TransactionGuard.Written;
import io.idempotent.internal.store.sql.AbortWatch;
import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.Insertion;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.Session.SqlFunction;
import io.idempotent.internal.store.sql.SqlOptions;
import io.idempotent.internal.store.sql.Undo;
import io.idempotent.internal.store.sql.admin.AdminStatement;
import io.idempotent.internal.store.sql.statement.NamedSql;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;

/**
 * The base class of all dialects, which implements the algorithms in plain SQL and JDBC. It assumes a database that
 * locks only rows, and whose transactions continue after a failed statement. A subclass overrides what its database
 * does differently, or can do better.
 */
public abstract class StandardDialect implements Dialect {

    /**
     * Updates that detect a locked table. They change no row, but wait like any other write while their table is
     * locked.
     */
    public static final List<Sql> EMPTY_WRITES = List.of(
            Sql.of(Locks.NONE, "UPDATE {reservation} SET asked = asked WHERE 1 = 0"),
            Sql.of(Locks.NONE, "UPDATE {lease} SET lease_until = lease_until WHERE 1 = 0"));

    /**
     * The maximum number of keys per statement. Even with the longest keys, such a statement stays below a megabyte.
     */
    private static final int CHUNK = 200;

    /**
     * The number 1, for the first attempt of a new row. The sum overflows once the key has expired, which fails the
     * insert whatever the SQL mode and the table's constraints are. An INSERT … VALUES has no other place for a condition.
     */
    public static final String ONE_UNLESS_EXPIRED = "SIGN({now} + (" + Long.MAX_VALUE + " - :usable_until))";

    /** The SQLStates of an overflow. MySQL's driver reports it as a truncation. */
    private static final String OVERFLOW = "22003|22001";

    protected abstract OldestVersion oldestVersion();

    /** Returns the placeholders that this dialect adds or replaces, with their SQL text. */
    protected abstract Map<String, String> expressions(SqlOptions options);

    @Override
    public final Map<String, String> placeholders(SqlOptions options) {
        Map<String, String> all = new HashMap<>(SqlStatement.FRAGMENTS);
        all.putAll(AdminStatement.FRAGMENTS);
        all.putAll(expressions(options));
        return all;
    }

    /** Keeps the following statements in the caller's transaction from waiting for locks. */
    public abstract Undo disableLockWaits(Connection connection) throws SQLException;

    @Override
    public String template(Sql statement) {
        return statement.template();
    }

    @Override
    public String templateInCallers(Sql statement) {
        return template(statement);
    }

    @Override
    public void bind(PreparedStatement statement, int index, String name, Object value) throws SQLException {
        switch (value) {
            case Bytes bytes -> statement.setBytes(index, bytes.toArray());
            case Number number -> statement.setLong(index, number.longValue());
            case Optional<?> _ -> statement.setNull(index, Types.NULL);
            default -> statement.setString(index, value.toString());
        }
    }

    @Override
    public Optional<String> withTimeouts(Sql statement, String template) {
        return statement.locks() == Locks.NONE ? Optional.of(template) : Optional.empty();
    }

    /**
     * Sets the JDBC query timeout. The old value is restored afterwards, because some drivers store it with the
     * connection.
     */
    @Override
    public Undo setQueryTimeout(Session session, Statement statement, NamedSql sql) throws SQLException {
        int before = statement.getQueryTimeout();
        statement.setQueryTimeout(session.options().statementSeconds());
        return () -> statement.setQueryTimeout(before);
    }

    /** Inserts the reservation, and lets the unique constraint reject it if another call with the key was first. */
    @Override
    public Insertion reserve(Session session, Parameters values) throws SQLException {
        try {
            return Insertion.of(insertReservation(session, values));
        } catch (SQLException failure) {
            if (isRejection(failure)) {
                return new Insertion.Rejected(failure);
            }
            throw failure;
        }
    }

    /** Returns whether the insert of a reservation may have failed because its key exists or has expired. */
    protected final boolean isRejection(SQLException failure) {
        return fault(failure) == Fault.DUPLICATE
                || String.valueOf(failure.getSQLState()).matches(OVERFLOW);
    }

    protected OptionalLong insertReservation(Session session, Parameters values) throws SQLException {
        return session.insert(SqlStatement.RESERVE, values);
    }

    /** Throws if the reservation table or the lease table is locked as a whole. */
    public static void requireWritableTables(Session session) throws SQLException {
        for (Sql write : EMPTY_WRITES) {
            session.update(write, Parameters.NONE);
        }
    }

    @Override
    @SuppressWarnings("try") // the resource is only there to be closed
    public Acquisition claim(Session session, Claim claim) throws SQLException {
        try (Undo lockWaits = disableLockWaits(session.connection())) {
            return newClaim(session, claim).run();
        }
    }

    @Override
    @SuppressWarnings("try") // the resource is only there to be closed
    public List<Acquisition> claimAll(Session session, List<Claim> claims) throws SQLException {
        try (Undo lockWaits = disableLockWaits(session.connection())) {
            return claimInOrder(session, claims);
        }
    }

    /** Does the work of {@link #claimAll}, which has already disabled lock waits. */
    protected List<Acquisition> claimInOrder(Session session, List<Claim> claims) throws SQLException {
        return untilRejected(claims, claim -> newClaim(session, claim).run());
    }

    public static List<Acquisition> untilRejected(List<Claim> claims, SqlFunction<Claim, Acquisition> step)
            throws SQLException {
        List<Acquisition> replies = new ArrayList<>();
        while (replies.size() < claims.size() && shouldContinue(replies)) {
            replies.add(step.apply(claims.get(replies.size())));
        }
        return replies;
    }

    /**
     * Returns whether a batch may claim its next key. It may unless the previous key was rejected, which means neither
     * acquired nor found to have succeeded already.
     */
    public static boolean shouldContinue(List<Acquisition> replies) {
        return replies.isEmpty()
                || replies.get(replies.size() - 1) instanceof Acquisition.Acquired
                || replies.get(replies.size() - 1) instanceof Acquisition.Succeeded;
    }

    protected StandardClaim newClaim(Session session, Claim claim) throws SQLException {
        return new StandardClaim(this, session, claim);
    }

    @Override
    public boolean complete(Session session, Parameters completion) throws SQLException {
        return session.update(SqlStatement.COMPLETE, completion) == 1;
    }

    @Override
    public boolean completeClaim(Session session, Hold hold, Parameters completion) throws SQLException {
        return session.update(SqlStatement.COMPLETE_CLAIM, completion) == 1;
    }

    @Override
    public final boolean hasProvisional(Session session, List<Hold> completed) throws SQLException {
        for (List<Hold> chunk : chunks(completed)) {
            if (findCompletions(session, chunk).contains(Written.PROVISIONAL)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns, for each attempt, whether the current transaction still sees the outcome that it wrote, or only the
     * placeholder outcome with which the row was inserted. An attempt whose row is gone has no element in the list.
     */
    protected List<Written> findCompletions(Session session, List<Hold> chunk) throws SQLException {
        return session.find(
                SqlStatement.RESULTS,
                StandardDialect::written,
                Parameters.of("digest", chunk.stream().map(Hold::digest).toList())
                        .and("owner", chunk.stream().map(Hold::owner).toList()));
    }

    public static Written written(ResultSet result) throws SQLException {
        return Written.of(Optional.ofNullable(result.getBytes(1)).map(Bytes::of));
    }

    public static <T> List<List<T>> chunks(List<T> all) {
        return Stream.iterate(0, from -> from < all.size(), from -> from + CHUNK)
                .map(from -> all.subList(from, Math.min(from + CHUNK, all.size())))
                .toList();
    }

    @Override
    public Map<Owner, Renewal.Answer> renew(Session session, List<Renewal> renewals) throws SQLException {
        return StandardRenewal.renew(session, renewals);
    }

    @Override
    public Optional<Supplier<AbortWatch.State>> watchForAbort(Connection connection) throws SQLException {
        return Optional.empty();
    }

    @Override
    public final List<Sql> statements() {
        return Stream.of(List.of(SqlStatement.values()), List.of(AdminStatement.values()), ownStatements())
                .<Sql>flatMap(List::stream)
                .toList();
    }

    /** Returns the statements that this dialect sends in addition to the shared ones, such as {@link SqlStatement}. */
    protected List<Sql> ownStatements() {
        return StandardRenewal.STATEMENTS;
    }

    @Override
    public Optional<String> schemaOf(Connection connection, String table) throws SQLException {
        return Optional.empty();
    }

    /**
     * Prepares the statement and asks for its parameter metadata, because some drivers contact the server only then.
     */
    @Override
    public void parse(Connection connection, String text) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(text)) {
            statement.getParameterMetaData();
        }
    }

    @Override
    public Optional<String> unsupportedVersion(Session session) throws SQLException {
        return oldestVersion().problemIfTooOld(version(session.connection()));
    }

    protected String version(Connection connection) throws SQLException {
        return connection.getMetaData().getDatabaseProductVersion();
    }

    @Override
    public List<String> unsafeSettings(Session session) throws SQLException {
        return List.of();
    }

    @Override
    public Optional<String> resultLimit(Session session, int maxResult) throws SQLException {
        return Optional.empty();
    }

    /** Sends SQL text as it is, without parameters and without qualifying table names. */
    public static void execute(Connection connection, String text) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(text);
        }
    }

    /** Sends a query as it is, without qualifying table names, and returns its single value. */
    public static String query(Connection connection, String text) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery(text)) {
            found.next();
            return found.getString(1);
        }
    }

    /** Reads the owner and the id of a row that a group has inserted. */
    public static Map.Entry<Owner, Insertion> inserted(ResultSet row) throws SQLException {
        return Map.entry(Row.owner(row.getBytes(1)), new Insertion.Inserted(row.getLong(2)));
    }
}
