// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.it.server.TomEeServer;
import io.idempotent.testing.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;

/** A server of Jakarta EE 9.1, which is too old for the library: an application must not run there without idempotency. */
@Tag("slow")
@ExtendWith(MatrixReport.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TomEeIT implements Reported {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final TomEeServer server = new TomEeServer("TomEE");
    private final Measured measured = new Measured();
    private final Deployment scenarios = Applications.unsupported("scenarios");

    @Override
    public ServerUnderTest server() {
        return server;
    }

    @Override
    public Measured measured() {
        return measured;
    }

    @BeforeAll
    void start() {
        measured.start(() -> {
            server.start(Map.of(), List.of(scenarios));
            assertThat(Eventually.becomesTrue(LIMIT, () -> server.log().contains("Server startup in")))
                    .as("TomEE is up")
                    .isTrue();
        });
    }

    @AfterAll
    void stop() {
        measured.memory(server.processes());
        server.close();
    }

    @Test
    @DisplayName("too old a server refuses the application")
    void application_isNotDeployed() {
        measured.note("Jakarta EE 9.1 has neither CDI 4.0 nor Jakarta REST 3.1: nothing else is tried");

        // TomEE validates the interceptors in no fixed order, and names only the bean that the first one injects.
        assertThat(server.log())
                .contains("Unable to deploy")
                .containsAnyOf(
                        "Api type [io.idempotent.internal.cdi.IdempotencyRuntime] is not found",
                        "Api type [io.idempotent.internal.cdi.HttpBridge] is not found");
        assertThat(new Http(server.address(scenarios)).call("effects/none").statusCode())
                .isEqualTo(404);
    }
}
