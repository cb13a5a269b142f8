// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.postgresql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Keeps the caller's {@code lastval()} across a claim, whose row draws an id in the caller's session. PostgreSQL cannot
 * set that value. It returns the current value of the sequence that the session has used last, so the claim uses a spare
 * sequence after its insert, and sets that one to the caller's value. The current value of a sequence belongs to the
 * session, so all callers can share the spare sequence.
 */
final class PostgresLastValue {
    /** A condition that is always true. An insert evaluates it before it draws an id. */
    static final String NOTE_DRAWING = "set_config('idempotent.has_drawn', 'on', TRUE) IS NOT NULL";

    /** Only a block can catch the error of a session that has no such value, or may not read it. */
    private static final String SAVE = """
            DO $$ BEGIN PERFORM set_config('idempotent.lastval', CAST(lastval() AS TEXT), TRUE);
            EXCEPTION WHEN object_not_in_prerequisite_state OR insufficient_privilege THEN SET LOCAL idempotent.lastval = '';
            END $$""";

    /**
     * Restores the value, unless the sequence is missing. It does nothing if no id was drawn, so that the transaction of
     * a duplicate has nothing to write to disk. An argument is evaluated before its function, so nextval runs first.
     */
    private static final String RESTORE = """
            SELECT setval(spare, CAST(saved AS BIGINT) + 0 * nextval(spare))
            FROM (SELECT to_regclass('{lastval}') AS spare, current_setting('idempotent.lastval') AS saved) AS v
            WHERE current_setting('idempotent.has_drawn', TRUE) = 'on' AND saved <> ''
              AND has_sequence_privilege(spare, 'UPDATE')""";

    private static final String IS_USABLE = """
            SELECT has_sequence_privilege(spare, 'UPDATE') AND has_sequence_privilege(spare, 'USAGE, SELECT')
            FROM to_regclass(?) AS spare""";

    private PostgresLastValue() {}

    /** Returns three statements, which the driver sends in one round trip. The second one is the insert. */
    static String keptAcross(String insert) {
        return String.join(";\n", SAVE, insert, RESTORE);
    }

    static boolean isKeptBy(String statements) {
        return statements.startsWith(SAVE);
    }

    /** Runs the statements of {@link #keptAcross}, and returns the rows of the insert. */
    static ResultSet execute(PreparedStatement statements) throws SQLException {
        statements.execute();
        statements.getMoreResults();
        return statements.getResultSet();
    }

    /** Returns whether the spare sequence exists, and the connection's user may both set and read it. */
    static boolean isUsable(Connection connection, String sequence) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(IS_USABLE)) {
            statement.setString(1, sequence);
            try (ResultSet found = statement.executeQuery()) {
                return found.next() && found.getBoolean(1);
            }
        }
    }
}
