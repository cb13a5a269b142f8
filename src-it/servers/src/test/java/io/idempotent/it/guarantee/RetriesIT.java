// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.idempotent.it.guarantee.kit.Entry;
import io.idempotent.it.guarantee.kit.Program;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.KeptServer;
import io.idempotent.it.server.OpenLibertyServer;
import io.idempotent.it.server.Pool;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs {@code Retries.assertSafe} inside servers, for each {@link Program} behind each {@link Entry}. */
@Tag("slow")
class RetriesIT {
    @Test
    void payara() {
        assertOnEachDatabase(KeptServer.payara());
    }

    @Test
    @Tag("nightly")
    void wildFly() {
        assertOnEachDatabase(KeptServer.wildFly());
    }

    /** On this server, JPA updates its shared cache in a late callback, which tasks must wait for. */
    @Test
    @Tag("nightly")
    void openLiberty() {
        ServerUnderTest server = new OpenLibertyServer("Open Liberty kit");
        assertVerdicts(
                server, write("postgresql", new GuaranteeWar(server, Pool.of(TestDatabase.POSTGRESQL, false, false))));
    }

    private static void assertOnEachDatabase(ServerUnderTest server) {
        assertVerdicts(
                server,
                write("h2", new GuaranteeWar()),
                write("postgresql", new GuaranteeWar(server, Pool.of(TestDatabase.POSTGRESQL, false, true))),
                write("mariadb-xa", new GuaranteeWar(server, Pool.of(TestDatabase.MARIADB, true, false))));
    }

    private static Deployment write(String name, GuaranteeWar war) {
        return war.withKit().write(name, "api/trials");
    }

    private static void assertVerdicts(ServerUnderTest server, Deployment... wars) {
        try (server) {
            server.start(Map.of(), List.of(wars));
            List<CompletableFuture<List<String>>> runs = new ArrayList<>();
            for (Deployment war : wars) {
                Http http = new Http(server.address(war));
                runs.add(CompletableFuture.supplyAsync(
                        () -> findWrongVerdicts(war.name(), http), run -> new Thread(run).start()));
            }
            assertThat(runs.stream().flatMap(run -> run.join().stream()).toList())
                    .isEmpty();
        }
    }

    private static List<String> findWrongVerdicts(String database, Http http) {
        List<String> wrong = new ArrayList<>();
        for (Entry entry : Entry.values()) {
            for (Program program : Program.values()) {
                String key =
                        entry == Entry.TOKEN ? http.token() : UUID.randomUUID().toString();
                String verdict = http.get("trials/" + entry + "/" + program + "?key=" + key);
                if (!program.expects(verdict)) {
                    wrong.add(database + " " + entry + " " + program + ": " + verdict);
                }
            }
        }
        return wrong;
    }
}
