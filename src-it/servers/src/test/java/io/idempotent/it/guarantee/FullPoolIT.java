// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.GlassFishServer;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.KeptServer;
import io.idempotent.it.server.Pool;
import io.idempotent.it.server.ServerUnderTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.idempotent.testing.TestDatabase.MARIADB;
import static io.idempotent.testing.TestDatabase.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

/** Sends more calls at once than the pool has connections, on the servers whose EclipseLink reads through a second one. */
class FullPoolIT {
    private static final int POOL_SIZE = 6;

    /** This is less than the minute for which the pool lets a thread wait. */
    private static final Duration PATIENCE = Duration.ofSeconds(45);

    @Test
    @Tag("slow")
    void payara() throws SQLException {
        assertThatAllCallsSucceed(KeptServer.payara());
    }

    @Test
    @Tag("nightly")
    void glassFish() throws SQLException {
        assertThatAllCallsSucceed(new GlassFishServer("GlassFish full pool"));
    }

    private static void assertThatAllCallsSucceed(ServerUnderTest server) throws SQLException {
        try (server) {
            GuaranteeWar behindBean = newWar(server, Pool.of(POSTGRESQL, false, false))
                    .withScenarios("tasks/ejb/PoolBean.*")
                    .with(Map.of("idempotent.datasource", "default"));
            List<Deployment> deployments = List.of(
                    newWar(server, Pool.of(MARIADB, false, false)).write("full-local", "api/stops"),
                    newWar(server, Pool.of(MARIADB, true, false)).write("full-xa", "api/stops"),
                    behindBean.write("full-bean", "api/stops"));
            server.start(Map.of("idempotent.http.allow-anonymous", "true"), deployments);
            for (Deployment deployment : deployments) {
                for (String way : List.of("reserved", "claimed", "nested")) {
                    assertThat(sendAtOnce(new Http(server.address(deployment)), way))
                            .as("%s calls of %s", way, deployment.name())
                            .succeedsWithin(PATIENCE)
                            .asInstanceOf(LIST)
                            .containsOnly("200 0");
                }
            }
        }
    }

    private static GuaranteeWar newWar(ServerUnderTest server, Pool pool) throws SQLException {
        new TaskTables(pool.url()).close();
        return new GuaranteeWar(server, pool)
                .withTasks()
                .withScenarios("tasks/ejb/Bursts.*")
                .withPoolSize(POOL_SIZE);
    }

    private static CompletableFuture<List<String>> sendAtOnce(Http http, String way) {
        List<CompletableFuture<HttpResponse<byte[]>>> calls = Stream.generate(UUID::randomUUID)
                .limit(2 * POOL_SIZE)
                .map(key -> http.callLater("bursts/" + way + "/" + key + "?pool=" + POOL_SIZE))
                .toList();
        return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> calls.stream()
                        .map(CompletableFuture::join)
                        .map(response -> response.statusCode() + " " + Http.text(response))
                        .toList());
    }
}
