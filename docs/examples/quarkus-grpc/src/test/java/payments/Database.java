// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import static org.awaitility.Awaitility.await;

/** A PostgreSQL server, whose triggers can hold or fail a step of the service's transaction. */
final class Database implements AutoCloseable {
    /** The steps of a booking at which a trigger can run. */
    enum Step {
        INSERT("IMMEDIATE"),
        COMMIT("DEFERRED");

        private final String timing;

        Step(String timing) {
            this.timing = timing;
        }
    }

    private final EmbeddedPostgres server;
    private final Connection connection;

    /** The network between the service and this database. */
    final Relay network;

    Database() throws IOException, SQLException {
        server = EmbeddedPostgres.start();
        connection = server.getPostgresDatabase().getConnection();
        network = new Relay(server.getPort());
    }

    String url() {
        return "jdbc:postgresql://127.0.0.1:" + network.port() + "/postgres?user=postgres";
    }

    /** Makes each booking wait at this step until {@link #release}. */
    void hold(Step step) throws SQLException {
        execute("SELECT pg_advisory_lock(1)");
        runAt(step, "PERFORM pg_advisory_xact_lock_shared(1)");
    }

    void awaitHeldBooking() {
        await().until(() -> !query("SELECT pid FROM pg_stat_activity WHERE wait_event = 'advisory'")
                .isEmpty());
    }

    void release() throws SQLException {
        execute("SELECT pg_advisory_unlock_all()");
    }

    /** Fails the next booking at this step. A sequence counts the bookings, because a rollback does not reset it. */
    void failOnce(Step step) throws SQLException {
        execute("CREATE SEQUENCE tries");
        runAt(step, "IF nextval('tries') = 1 THEN RAISE 'The test fails this booking'; END IF");
    }

    /** Returns how many bookings have reached the step of {@link #failOnce}. */
    int tries() throws SQLException {
        return Integer.parseInt(query("SELECT last_value FROM tries").get(0));
    }

    /** Returns the numbers of the committed bookings. */
    List<String> bookings() throws SQLException {
        return query("SELECT id FROM booking");
    }

    /** Removes all faults and bookings. */
    void reset() throws SQLException {
        network.endOutage();
        release();
        execute("DROP FUNCTION IF EXISTS fault CASCADE; DROP SEQUENCE IF EXISTS tries; TRUNCATE booking");
    }

    private void runAt(Step step, String statement) throws SQLException {
        execute("""
                CREATE FUNCTION fault() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN %s; RETURN NULL; END $$;
                CREATE CONSTRAINT TRIGGER fault AFTER INSERT ON booking INITIALLY %s
                FOR EACH ROW EXECUTE FUNCTION fault()
                """.formatted(statement, step.timing));
    }

    private void execute(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private List<String> query(String sql) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }

    @Override
    public void close() throws IOException, SQLException {
        network.close();
        connection.close();
        server.close();
    }
}
