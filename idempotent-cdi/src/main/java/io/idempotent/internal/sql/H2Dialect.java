// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;

/**
 * H2 2.2 and later. Its time stands still within a transaction, so retention counts from the beginning of the
 * transaction that completed.
 */
final class H2Dialect extends Dialect {
    private static final String NOW = "CAST(FLOOR(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP) * 1000) AS BIGINT)";
    private static final int LOCK_TIMEOUT = 50200;

    @Override
    String name() {
        return "h2";
    }

    @Override
    Map<SqlStatement, String> statements() {
        Map<SqlStatement, String> texts = common(NOW, NOW);
        texts.put(SqlStatement.SERVER_NAME, "SELECT CONCAT_WS('/', DATABASE_PATH(), DATABASE())");
        return texts;
    }

    /**
     * Locks only. The bound belongs to the session, which goes back to the application's pool. One that is at most twice as long as ours
     * stays, as H2's default does: each {@code SET} makes all sessions parse their statements again.
     */
    @Override
    String bound(Connection connection, SqlDatabase.Options options) throws SQLException {
        return lockTimeout(connection, options.lockWait().toMillis());
    }

    @Override
    String withoutWaiting(Connection connection) throws SQLException {
        return lockTimeout(connection, 0);
    }

    private static String lockTimeout(Connection connection, long millis) throws SQLException {
        long present;
        try (Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery("CALL LOCK_TIMEOUT()")) {
            found.next();
            present = found.getLong(1);
        }
        if (present >= millis && present <= 2 * millis) {
            return "";
        }
        execute(connection, "SET LOCK_TIMEOUT " + millis);
        return "SET LOCK_TIMEOUT " + present;
    }

    /**
     * H2's query time-out ends neither a wait for a lock nor one for the network. It is also dear: the driver reads it from the
     * table of all settings, and each change of it makes all sessions parse their statements again.
     */
    @Override
    boolean timesOutStatements() {
        return false;
    }

    @Override
    boolean seesWhatRefusesIt() {
        return true;
    }

    @Override
    boolean isLocked(SQLException error) {
        return error.getErrorCode() == LOCK_TIMEOUT;
    }

    @Override
    boolean isTransient(SQLException error) {
        return isState(error, "40001");
    }

    @Override
    boolean isDuplicate(SQLException error) {
        return isState(error, "23505");
    }
}
