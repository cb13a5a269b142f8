// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.SQLRecoverableException;
import java.util.regex.Pattern;

/** Classifies the database errors in a failure by their SQL states. */
public final class SqlFailures {
    /** A connection failure other than a malformed statement; exhausted resources; a shutdown; a read-only replica. */
    private static final Pattern OUTAGE_STATES = Pattern.compile("08(?!P01).*|53.*|57P.*|25006");

    private SqlFailures() {}

    /** Whether any other statement would have failed, too. */
    public static boolean isOutage(Exception failure) {
        return RedactedSqlError.databaseErrors(failure).stream()
                .anyMatch(error -> error instanceof SQLRecoverableException
                        || OUTAGE_STATES
                                .matcher(String.valueOf(error.getSQLState()))
                                .matches());
    }

    /** Whether the transaction was rolled back because of another one, which is how some databases report a locked key. */
    public static boolean isLockConflict(Exception failure) {
        return RedactedSqlError.databaseErrors(failure).stream()
                .anyMatch(error -> String.valueOf(error.getSQLState()).startsWith("40"));
    }
}
