// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package orders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import static org.awaitility.Awaitility.await;

/** A PostgreSQL server, and the faults that the tests stage in it. Each fault lasts until it is closed. */
final class Database implements AutoCloseable {
    private final EmbeddedPostgres postgres =
            EmbeddedPostgres.builder().setPGStartupWait(Duration.ofMinutes(2)).start();
    private final DataSource administration = postgres.getPostgresDatabase();
    private final DataSource orders = postgres.getDatabase("postgres", "orders");

    Database() throws IOException, SQLException {
        execute(administration, "CREATE DATABASE orders");
        execute(orders, Files.readString(Path.of("setup/schema.sql")));
        execute(orders, "CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END'");
    }

    int port() {
        return postgres.getPort();
    }

    void addStock(String article, int quantity) throws SQLException {
        execute(orders, "INSERT INTO stock VALUES ('" + article + "', " + quantity + ")");
    }

    List<Long> orderNumbers(String article) throws SQLException {
        return numbers("SELECT number FROM orders WHERE article = '" + article + "'");
    }

    /** Holds each call after it has inserted its order, and before it commits. */
    AutoCloseable holdCalls() throws SQLException {
        Connection connection = orders.getConnection();
        connection.setAutoCommit(false);
        try (var statement = connection.createStatement()) {
            statement.execute("LOCK TABLE stock");
        }
        return connection;
    }

    void awaitHeldCalls(int count) {
        String waiting = "SELECT pid FROM pg_locks WHERE relation = 'stock'::regclass AND NOT granted";
        await().atMost(Duration.ofMinutes(3)).until(() -> numbers(waiting).size() == count);
    }

    AutoCloseable failStatements() throws SQLException {
        return fail("IMMEDIATE");
    }

    AutoCloseable failCommits() throws SQLException {
        return fail("DEFERRED");
    }

    private AutoCloseable fail(String when) throws SQLException {
        execute(
                orders,
                "CREATE CONSTRAINT TRIGGER fault AFTER UPDATE ON stock INITIALLY " + when
                        + " FOR EACH ROW EXECUTE FUNCTION fail()");
        return () -> execute(orders, "DROP TRIGGER fault ON stock");
    }

    /** Breaks all connections, and accepts no new ones. */
    AutoCloseable outage() throws SQLException {
        execute(administration, "ALTER DATABASE orders ALLOW_CONNECTIONS false");
        execute(
                administration,
                "SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE datname = 'orders'");
        return () -> execute(administration, "ALTER DATABASE orders ALLOW_CONNECTIONS true");
    }

    private List<Long> numbers(String query) throws SQLException {
        try (var connection = orders.getConnection();
                var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            var numbers = new ArrayList<Long>();
            while (rows.next()) {
                numbers.add(rows.getLong(1));
            }
            return numbers;
        }
    }

    private static void execute(DataSource database, String sql) throws SQLException {
        try (var connection = database.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws IOException {
        postgres.close();
    }
}
