// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.postgresql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

import io.idempotent.internal.store.sql.AbortWatch;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.Session.SqlFunction;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;

/**
 * Runs the insert of a claim, and keeps the caller's {@code lastval()} although the new row draws an id in the caller's
 * session. PostgreSQL cannot set that value. It returns the current value of the sequence that the session has used
 * last, so the claim uses a spare sequence after its insert, and sets that one to the caller's value. The current value
 * of a sequence belongs to the session, so all callers can share the spare sequence.
 *
 * <p>Reading the value fails if the session has none, or may not read it, and no query tells that in advance. So the
 * read has a savepoint. A PL/pgSQL block or function could catch the error, too, but a database may lack that language.
 */
final class PostgresLastValue {
    /** A condition that is always true. An insert evaluates it before it draws an id. */
    static final String NOTE_DRAWING = "set_config('idempotent.has_drawn', 'on', TRUE) IS NOT NULL";

    private static final String CAN_USE_SPARE =
            "has_sequence_privilege(spare, 'UPDATE') AND has_sequence_privilege(spare, 'USAGE, SELECT')";

    /**
     * A user who may read no other sequence has no value to keep, and each try to read one would leave an error in the
     * server's log. The search ends early in a database with very many sequences, where it would cost more than it saves.
     */
    private static final String MAY_HAVE_VALUE = """
            EXISTS (SELECT 1 FROM (SELECT seqrelid, ROW_NUMBER() OVER () AS seen FROM pg_sequence) AS s
                    WHERE seen > 500 OR (seqrelid <> spare AND has_sequence_privilege(seqrelid, 'USAGE, SELECT')))""";

    private static final Sql RELEASE = Sql.of(Locks.NONE, "RELEASE SAVEPOINT idempotent_lastval");

    private static final List<String> SAVE = List.of(
            "SAVEPOINT idempotent_lastval",
            "SELECT set_config('idempotent.lastval', CASE WHEN " + CAN_USE_SPARE + " AND " + MAY_HAVE_VALUE
                    + " THEN CAST(lastval() AS TEXT) ELSE '' END, TRUE) FROM to_regclass('{lastval}') AS spare",
            RELEASE.template());

    /**
     * Returns the rows of the insert, and then restores the saved value in a query that adds no row. That query does
     * nothing if no id was drawn, so that the transaction of a duplicate has nothing to write to disk. An argument is
     * evaluated before its function: nextval selects the sequence, and the inner setval gives it the value. The outer
     * one hides that value from other users, and leaves the session's own copy alone.
     *
     * <p>This is no statement of its own, because with {@code prepareThreshold=-1} the driver would take its columns
     * for those of the insert.
     */
    private static final String RESTORE = """
            SELECT * FROM inserted
            UNION ALL
            SELECT NULL
            FROM (SELECT COUNT(*), to_regclass('{lastval}') AS spare, current_setting('idempotent.lastval') AS saved
                  FROM inserted) AS afterwards
            WHERE CASE WHEN current_setting('idempotent.has_drawn', TRUE) = 'on' AND saved <> ''
                       THEN setval(spare, 0 * setval(spare, CAST(saved AS BIGINT) + 0 * nextval(spare)), FALSE) IS NULL END""";

    /** The SQLStates with which {@code lastval()} reports that the session has no value, or may not read it. */
    private static final Set<String> NO_VALUE = Set.of("55000", "42501");

    private static final Sql ROLL_BACK = Sql.of(Locks.NONE, "ROLLBACK TO SAVEPOINT idempotent_lastval");

    private static final Sql DRAW_SPARE = Sql.of(Locks.NONE, "SELECT nextval(to_regclass('{lastval}'))");

    private final Sql insert;
    private final Sql keepingInsert;

    PostgresLastValue(Sql insert) {
        this.insert = insert;
        // The driver sends all these statements in one round trip.
        this.keepingInsert = Sql.of(
                insert.locks(),
                String.join(";\n", SAVE) + ";\n" + "WITH inserted AS (" + insert.template() + ") " + RESTORE);
    }

    /**
     * Runs the insert, and returns its rows. The first statement of a transaction has no value to keep, because that
     * of a pooled connection belongs to some earlier transaction. A message consumer's claim is usually that statement.
     */
    <T> List<T> insert(Session session, SqlFunction<ResultSet, T> reader, Parameters values) throws SQLException {
        if (session.watchForAbort().filter(AbortWatch::isUnused).isPresent()) {
            return session.find(insert, reader, values);
        }
        try {
            return session.find(keepingInsert, reader, values);
        } catch (SQLException failure) {
            if (!NO_VALUE.contains(String.valueOf(failure.getSQLState())) || !giveValue(session, failure)) {
                throw failure;
            }
            return session.find(keepingInsert, reader, values);
        }
    }

    /**
     * Undoes a failed read, and gives the session a value that it may read. Returns false if the transaction stays
     * aborted, because it was the insert that failed.
     */
    private static boolean giveValue(Session session, SQLException failure) {
        try {
            session.update(ROLL_BACK, Parameters.NONE);
            session.update(RELEASE, Parameters.NONE);
        } catch (SQLException noSavepoint) {
            // With autosave=always, the driver has already rolled back to an earlier savepoint of its own.
            failure.addSuppressed(noSavepoint);
        }
        try {
            session.find(DRAW_SPARE, row -> true, Parameters.NONE);
            return true;
        } catch (SQLException aborted) {
            failure.addSuppressed(aborted);
            return false;
        }
    }

    /** Runs any query. Of the statements that keep the value, it returns the rows of the insert. */
    static ResultSet executeQuery(PreparedStatement statement, String text) throws SQLException {
        if (!text.startsWith(SAVE.getFirst())) {
            return statement.executeQuery();
        }
        statement.execute();
        for (int skipped = 0; skipped < SAVE.size(); skipped++) {
            statement.getMoreResults();
        }
        return statement.getResultSet();
    }

    /** Returns whether the spare sequence exists, and the connection's user may both set and read it. */
    static boolean isUsable(Connection connection, String sequence) throws SQLException {
        try (PreparedStatement statement =
                connection.prepareStatement("SELECT " + CAN_USE_SPARE + " FROM to_regclass(?) AS spare")) {
            statement.setString(1, sequence);
            try (ResultSet found = statement.executeQuery()) {
                return found.next() && found.getBoolean(1);
            }
        }
    }
}
