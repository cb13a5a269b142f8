// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * MariaDB 10.6 and MySQL 8 and later. The insert leaves it to the unique key to say who was first, since neither IGNORE
 * (hides other errors) nor ON DUPLICATE KEY UPDATE (its count of rows depends on the connection) says so for certain; the
 * error is in a transaction of our own, which does nothing else.
 */
final class MariaDbDialect extends Dialect {
    /** UTC, since a local time stands for two instants when the clocks are put back. Constant within a statement. */
    private static final String NOW = "(TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6)) DIV 1000)";

    private static final int DUPLICATE_ENTRY = 1062;
    private static final int LOCK_WAIT_TIMEOUT = 1205;
    private static final int LOCKED_NOW = 3572;
    private static final int ROW_CHANGED_SINCE_SNAPSHOT = 1020;

    private final boolean isMariaDb;

    private MariaDbDialect(boolean isMariaDb) {
        this.isMariaDb = isMariaDb;
    }

    static Dialect ofMariaDb() {
        return new MariaDbDialect(true);
    }

    /** MySQL's driver reports MariaDB as MySQL, too, so both must understand these statements. */
    static Dialect ofMySql() {
        return new MariaDbDialect(false);
    }

    @Override
    String name() {
        return "mariadb";
    }

    @Override
    Map<SqlStatement, String> statements() {
        Map<SqlStatement, String> texts = common(NOW, NOW);
        texts.computeIfPresent(
                SqlStatement.COMPLETE_CLAIM, (complete, text) -> text.replace("WHERE digest = ?", "WHERE id = ?"));
        texts.put(
                SqlStatement.ENDS_BY_TIME_OUT,
                "SELECT 'innodb_rollback_on_timeout' FROM DUAL WHERE @@GLOBAL.innodb_rollback_on_timeout = 1");
        if (isMariaDb) {
            texts.computeIfPresent(
                    SqlStatement.CLAIM, (claim, text) -> "SET STATEMENT innodb_lock_wait_timeout = 0 FOR " + text);
        }
        texts.put(
                SqlStatement.ROW_AT_WORK,
                "SELECT id FROM idempotency_reservation WHERE digest = ? "
                        + (isMariaDb ? "LOCK IN SHARE MODE NOWAIT" : "FOR UPDATE NOWAIT"));
        texts.put(
                SqlStatement.ADD_ENDED_LEASE,
                (isMariaDb ? "SET STATEMENT innodb_lock_wait_timeout = 1 FOR " : "")
                        + "INSERT IGNORE INTO idempotency_lease (reservation_id, owner, lease_until) VALUES (?, ?, 0)");
        texts.put(SqlStatement.SERVER_NAME, "SELECT CONCAT_WS('/', @@hostname, @@port, DATABASE())");
        return texts;
    }

    /**
     * In whole seconds. They belong to the session, which goes back to the application's pool: so a process that falls
     * silent after our last statement, just before the commit, has only the bound that the server was given.
     */
    @Override
    String bound(Connection connection, SqlDatabase.Options options) throws SQLException {
        return set(
                connection,
                "innodb_lock_wait_timeout = " + seconds(options.lockWait()) + ", SESSION " + idleTimeout() + " = "
                        + options.silence().toSeconds());
    }

    /** MySQL has no time-out for idle transactions. It closes an idle connection, which rolls its transaction back. */
    private String idleTimeout() {
        return isMariaDb ? "idle_transaction_timeout" : "wait_timeout";
    }

    /**
     * MariaDB knows bounds of one statement. Not for MySQL, nor for what takes more than one lock, where the silence of this
     * process is to be bounded, too.
     */
    @Override
    Optional<String> bounded(SqlStatement step, String text, SqlDatabase.Options options) {
        Optional<String> plainRead = super.bounded(step, text, options);
        return isMariaDb && (plainRead.isPresent() || SqlStatement.ALONE.contains(step))
                ? Optional.of(
                        "SET STATEMENT innodb_lock_wait_timeout = " + seconds(options.lockWait()) + " FOR " + text)
                : plainRead;
    }

    private static long seconds(Duration lockWait) {
        return Math.max(1, lockWait.toSeconds());
    }

    /** MySQL knows no bound of one statement, and none below a second. */
    @Override
    String withoutWaiting(Connection connection) throws SQLException {
        if (isMariaDb) {
            return "";
        }
        return set(connection, "innodb_lock_wait_timeout = 1");
    }

    @Override
    boolean refusesAtOnce() {
        return isMariaDb;
    }

    /** Changes settings of the session. Returns the statement that puts them back. */
    private String set(Connection connection, String settings) throws SQLException {
        String before = "SELECT CONCAT('innodb_lock_wait_timeout = ', @@SESSION.innodb_lock_wait_timeout"
                + ", ', SESSION " + idleTimeout() + " = ', @@SESSION." + idleTimeout() + ")";
        try (Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery(before)) {
            found.next();
            String putBack = "SET SESSION " + found.getString(1);
            statement.execute("SET SESSION " + settings);
            return putBack;
        }
    }

    @Override
    boolean locksGaps() {
        return true;
    }

    @Override
    boolean seesWhatRefusesIt() {
        return true;
    }

    @Override
    boolean isLocked(SQLException error) {
        return error.getErrorCode() == LOCK_WAIT_TIMEOUT || error.getErrorCode() == LOCKED_NOW;
    }

    /** MySQL's driver gives a lock that is not to be had the state of a deadlock. */
    @Override
    boolean isTransient(SQLException error) {
        return (isState(error, "40001") && !isLocked(error)) || error.getErrorCode() == ROW_CHANGED_SINCE_SNAPSHOT;
    }

    @Override
    boolean isDuplicate(SQLException error) {
        return error.getErrorCode() == DUPLICATE_ENTRY;
    }
}
