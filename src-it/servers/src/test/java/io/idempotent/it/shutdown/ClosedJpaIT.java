// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.shutdown;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.idempotent.it.server.QuarkusServer;
import io.idempotent.it.server.ServerProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.idempotent.testing.TestDatabase.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A shutdown of Quarkus closes JPA between the writes of some calls and their commits. The calls that used JPA must
 * fail, the others must commit, and after their retries on the next node each call must have one booking.
 */
@Tag("slow")
class ClosedJpaIT {
    /** The call "before" ends while JPA is open. The other two use only JDBC. */
    private static final List<String> UNAFFECTED = List.of("before", "jdbc", "after");

    private final String url = POSTGRESQL.newUrl();

    @ParameterizedTest
    @CsvSource({
        "shutdown, method caller batch stage manager service programmatic",
        "shutdown-audited, method caller batch stage manager"
    })
    void quarkus(String module, String names) throws SQLException {
        List<String> withJpa = List.of(names.split(" "));
        List<String> all = Stream.concat(withJpa.stream(), UNAFFECTED.stream()).toList();
        try (Connection database = DriverManager.getConnection(url);
                Statement statement = database.createStatement()) {
            statement.execute("CREATE TABLE booking (id UUID, name VARCHAR(255))");

            String first = runNode(module, withJpa, true);
            assertThat(withJpa).allSatisfy(name -> assertThat(first).contains(name + " is held", name + " threw"));
            assertThat(UNAFFECTED).allSatisfy(name -> assertThat(first).contains(name + " returned"));
            assertThat(first).contains("The shutdown has closed JPA").doesNotContain("StackOverflowError");
            assertThat(first.contains("IDEMPOTENT-840"))
                    .as("the warning of unguarded transactions")
                    .isEqualTo(module.endsWith("audited"));
            assertThat(first).doesNotContain("IDEMPOTENT-451");
            assertThat(readBookings(statement)).containsExactlyInAnyOrderElementsOf(UNAFFECTED);

            String second = runNode(module, withJpa, false);
            assertThat(all).allSatisfy(name -> assertThat(second).contains(name + " returned"));
            assertThat(readBookings(statement)).containsExactlyInAnyOrderElementsOf(all);
        }
    }

    /** Runs a node until it has stopped itself, and returns its log. */
    private String runNode(String module, List<String> withJpa, boolean isHeld) {
        String name = "Quarkus " + module + (isHeld ? " first" : " second");
        Map<String, String> settings = Map.of(
                "QUARKUS_DATASOURCE_JDBC_URL",
                url,
                "CALLS",
                String.join(",", withJpa) + ",jdbc",
                "HELD",
                String.valueOf(isHeld));
        try (ServerProcess node = new QuarkusServer(name, module)) {
            node.start(settings, List.of());
            node.awaitEnd();
            return node.log();
        }
    }

    private static List<String> readBookings(Statement statement) throws SQLException {
        List<String> names = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery("SELECT name FROM booking")) {
            while (rows.next()) {
                names.add(rows.getString(1));
            }
        }
        return names;
    }
}
