// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.server.BuildOutputs;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.HelidonServer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Tag("slow")
class HelidonIT extends ServerSuite {
    HelidonIT() {
        super(new HelidonServer("Helidon MP"), Applications.program());
    }

    /** In an observer of {@code Startup}. */
    @Test
    @Order(6)
    @DisplayName("Flyway runs first")
    @Override
    void flyway() {
        for (String schema : List.of("validate", "none")) {
            assertMigratesFirst(new HelidonServer("Helidon MP " + schema), schema, http -> {});
        }
    }

    /** Its own pool lets business commit what JTA rolls back. */
    @Test
    @Order(8)
    @DisplayName("datasource that is not enlisted refused")
    void plainDatasource() {
        assertNotStarted(
                Map.of("IDEMPOTENT_DATASOURCE", "plain", "IDEMPOTENT_REDIS_ADDRESS", redis().address()),
                "takes no part in the server's transactions");
    }

    @Test
    @Order(8)
    @DisplayName("wrong program refused")
    @Override
    void wrongProgram() {
        assertNotStarted(Map.of(), "IDEMPOTENT-110", BuildOutputs.file("scenarios-wrong.jar"));
    }

    private static void assertNotStarted(Map<String, String> environment, String message, Path... further) {
        try (HelidonServer refused = new HelidonServer("Helidon MP refused", further)) {
            // Waits for the process to end: Helidon opens its port before CDI's last event, which checks an empty
            // database.
            Deployment neverReady = new Deployment("", Path.of(""), "no-such-path");
            assertThatThrownBy(() -> refused.start(environment, List.of(neverReady)))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining(message);
        }
    }
}
