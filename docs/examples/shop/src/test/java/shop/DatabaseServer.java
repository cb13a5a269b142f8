// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

import org.h2.tools.TriggerAdapter;

/** An H2 server in the process of the tests, so that they can lock its rows and count its writes. */
final class DatabaseServer implements AutoCloseable {
    private static final String DATABASE = "mem:shop;LOCK_TIMEOUT=60000";

    private final Connection connection;
    private final org.h2.tools.Server server;

    DatabaseServer() throws SQLException {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        connection = DriverManager.getConnection("jdbc:h2:" + DATABASE);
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

    /** Counts the writes of a result or a response, but not those of the timers, which fire each minute. */
    public static class StoredResults extends TriggerAdapter {
        private static final Set<String> OF_TIMERS = Set.of("export", "export-timer", "sales-report");
        private static final AtomicInteger count = new AtomicInteger();

        @Override
        public void fire(Connection ofWriter, ResultSet before, ResultSet after) throws SQLException {
            if (after.getBytes("result") != null && !OF_TIMERS.contains(after.getString("operation"))) {
                count.incrementAndGet();
            }
        }
    }

    /** Returns how often a result or a response has been stored since the first call of this method. */
    int storedResults() throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("CREATE TRIGGER IF NOT EXISTS stored AFTER UPDATE ON idempotency_reservation"
                    + " FOR EACH ROW CALL '" + StoredResults.class.getName() + "'");
        }
        return StoredResults.count.get();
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
