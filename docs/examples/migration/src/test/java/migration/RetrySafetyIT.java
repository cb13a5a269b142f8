// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.Map;
import java.util.UUID;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Shows what {@code Retries.assertSafe} reports for each harm and each cure, if it counts one entry of the journal. */
class RetrySafetyIT {
    private static Server server;

    @BeforeAll
    static void start() throws IOException {
        server = new Server(Map.of("database.url", "jdbc:h2:./target/tests-" + UUID.randomUUID()));
        server.start();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        server.kill();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            events/harmed?via=EVENT              | charged   | Count 1 grew by 0
            events/cured?via=EVENT               | charged   | passes
            events/harmed?via=EXECUTOR           | charged   | Count 1 grew by 0
            events/cured?via=EXECUTOR            | charged   | passes
            events/harmed?via=EJB                | charged   | Count 1 grew by 0
            events/cured?via=EJB                 | charged   | passes
            events/without-transaction?via=EVENT | placed    | Count 1 grew by 3
            bonus/harmed?points=-1               | placed    | reached its commit
            bonus/cured?points=-1                | placed    | passes
            bonus/requires-new?points=1          | bonus     | changes the table
            bonus/cured?points=1                 | bonus     | passes
            mask/harmed                          | placed    | Count 1 grew by 0
            mask/cured                           | placed    | passes
            audit/harmed                         | succeeded | changes the table
            audit/cured                          | succeeded | passes
            catalog/harmed                       | placed    | reached its commit
            catalog/cured                        | placed    | passes
            decline/harmed                       | declined  | reached its commit
            payouts/harmed?amount=5000           | held      | reached its commit
            payouts/dont-rollback?amount=5000    | held      | A duplicate changes
            payouts/cured?amount=5000            | held      | passes
            """)
    void assertion_hasThisVerdict(String path, String entry, String verdict) {
        String order = "order=" + UUID.randomUUID();
        URI endpoint = server.request("api/" + path + (path.contains("?") ? "&" : "?") + order)
                .build()
                .uri();
        var trial = server.request("api/trial?entry=" + entry + "&" + order)
                .POST(HttpRequest.BodyPublishers.ofString(endpoint.toString()));

        assertThat(server.send(trial).body()).contains(verdict);
    }
}
