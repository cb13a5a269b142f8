// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** An H2 server in the process of the tests, so that they can lock its rows and count its statements. */
final class DatabaseServer implements AutoCloseable {
    private static final String DATABASE = "mem:shop;LOCK_TIMEOUT=60000";

    private final Connection connection;
    private final org.h2.tools.Server server;

    DatabaseServer() throws SQLException {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        connection = DriverManager.getConnection(
                "jdbc:h2:" + DATABASE + ";QUERY_STATISTICS=TRUE;QUERY_STATISTICS_MAX_ENTRIES=10000");
        server = org.h2.tools.Server.createTcpServer("-tcpPort", "0").start();
    }

    String url() {
        return "jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/" + DATABASE;
    }

    /** Locks the account's rows until the returned connection is closed. */
    Connection lock(String account) throws SQLException {
        Connection owner = DriverManager.getConnection(url());
        owner.setAutoCommit(false);
        try (var select = owner.prepareStatement("SELECT id FROM booking WHERE orderno = ? FOR UPDATE")) {
            select.setString(1, account);
            select.execute();
        }
        return owner;
    }

    int waitingSessions() throws SQLException {
        return number("SELECT COUNT(*) FROM information_schema.sessions WHERE blocker_id IS NOT NULL");
    }

    /** Returns how many rows the statements that store a result or a response have changed so far. */
    int storedResults() throws SQLException {
        return number("SELECT SUM(cumulative_row_count) FROM information_schema.query_statistics"
                + " WHERE sql_statement LIKE 'UPDATE%idempotency_reservation%result = ?%'");
    }

    private int number(String query) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getInt(1);
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
        server.stop();
    }
}
