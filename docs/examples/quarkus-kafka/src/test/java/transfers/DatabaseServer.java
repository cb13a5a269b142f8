// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

import org.h2.tools.Server;

/** An H2 server in the process of the tests, which share it with the service. */
final class DatabaseServer implements AutoCloseable {
    private final Connection connection;
    private final Server server;
    private final Relay relay;

    DatabaseServer() throws IOException, SQLException {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        connection = DriverManager.getConnection("jdbc:h2:mem:transfers");
        server = Server.createTcpServer("-tcpPort", "0").start();
        relay = new Relay(server.getPort());
    }

    String url() {
        return "jdbc:h2:tcp://127.0.0.1:" + relay.port() + "/mem:transfers";
    }

    /** Breaks the service's connections, and accepts no new ones. Stopping H2 itself during a write leaks its locks. */
    void stop() throws IOException {
        relay.breakConnections();
    }

    void restart() {
        relay.repair();
    }

    /** Lets a {@link Gate} hold one kind of statement, such as INSERT, on a table. */
    void allowGates(String statement, String table) throws SQLException {
        execute("CREATE TRIGGER IF NOT EXISTS gate_%2$s BEFORE %1$s ON %2$s FOR EACH ROW CALL '%3$s'"
                .formatted(statement, table, Gate.RowTrigger.class.getName()));
    }

    void execute(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    int count(String from) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery("SELECT COUNT(*) FROM " + from)) {
            rows.next();
            return rows.getInt(1);
        }
    }

    @Override
    public void close() throws IOException, SQLException {
        relay.close();
        connection.close();
        server.stop();
    }
}
