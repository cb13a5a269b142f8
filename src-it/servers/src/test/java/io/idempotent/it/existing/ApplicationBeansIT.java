// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.existing;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import io.idempotent.it.scenarios.added.DependentExtensions;
import io.idempotent.it.scenarios.added.ExtendedResource;
import io.idempotent.it.scenarios.added.Extensions;
import io.idempotent.it.scenarios.added.ProducedExtensions;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.KeptServer;
import io.idempotent.it.server.OpenLibertyServer;
import io.idempotent.it.server.QuarkusServer;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

/** The library leaves the application's beans intact, and the application's callbacks do not disturb the library. */
@Tag("slow")
class ApplicationBeansIT {
    private static final String READY = "api/extended/live";
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    static Stream<ServerUnderTest> serversWithWeld() {
        return Stream.of(KeptServer.payara(), KeptServer.wildFly());
    }

    @Test
    @Tag("nightly")
    void openLiberty() {
        try (ServerUnderTest server = new OpenLibertyServer("Open Liberty beans")) {
            weld(server);
        }
    }

    @ParameterizedTest
    @MethodSource("serversWithWeld")
    void weld(ServerUnderTest server) {
        List<Deployment> wars =
                List.of(war("dependent", DependentExtensions.class), war("produced", ProducedExtensions.class));
        Deployment pool = injectedWar("pool", "idempotent.datasource=dependent", InjectedReconciler.class);
        Deployment tenants = injectedWar(
                "tenants", "idempotent.datasource=dependent", InjectedTenants.class, InjectedReconciler.class);
        List<Deployment> withResourceFields = List.of(
                pool,
                injectedWar("proxy", "idempotent.datasource=scoped"),
                tenants,
                injectedWar("custom", "idempotent.store=custom", InjectedStore.class));
        server.start(
                Map.of(),
                Stream.concat(wars.stream(), withResourceFields.stream()).toList());

        assertThat(new Http(server.address(tenants)).get("visited"))
                .as("whether the background work has reached a tenant before the first call")
                .isEqualTo("true");
        assertThat(withResourceFields).allSatisfy(war -> assertEachKeyRunsOnce(new Http(server.address(war))));
        // Warnings 396 and 640 are right, because all WARs have their tables in the server's default database.
        assertThat(server.log()).doesNotContainPattern("IDEMPOTENT-(?!396|640)");
        for (Deployment war : List.of(pool, tenants)) {
            Http http = new Http(server.address(war));
            Eventually.holds(PATIENCE, () -> Http.text(http.call("charge")).equals("reconciled"));
        }
        assertThat(wars).allSatisfy(war -> assertOnlyDependentBeansAreDestroyed(new Http(server.address(war))));
    }

    private static void assertEachKeyRunsOnce(Http http) {
        assertThat(List.of("first", "first", "second"))
                .map(key -> Http.text(http.keyed("runs", key, "")))
                .containsExactly("run 1", "run 1", "run 2");
    }

    private static Deployment injectedWar(String name, String store, Class<?>... beans) {
        WebArchive war = TestArchives.war(
                        Libraries.own(),
                        store,
                        "idempotent.sql.table-prefix=" + name + "_",
                        "idempotent.reconcile.interval=1s")
                .addClasses(InjectedPools.class, OneApplication.class)
                .addClasses(beans);
        return Deployment.of(name, war, "api/runs");
    }

    private static Deployment war(String name, Class<?> extensions) {
        WebArchive war = ExistingApplicationIT.war(name, Libraries.own(), "idempotent.reconcile.interval=1s")
                .addClasses(extensions, Extensions.class, ExtendedResource.class, OneApplication.class);
        return Deployment.of(name, war, READY);
    }

    /** The first application has the producers. The second has the dependent bean, and Redis in front of the database. */
    @ParameterizedTest
    @ValueSource(strings = {"existing-with-library", "existing-with-redisson"})
    void quarkus(String module) {
        try (RedisProcess redis = RedisProcess.started();
                ServerUnderTest server = new QuarkusServer("Quarkus beans " + module, module)) {
            Deployment program = new Deployment("", Path.of(""), READY);
            server.start(
                    Map.of("TEST_REDIS", redis.address(), "IDEMPOTENT_RECONCILE_INTERVAL", "1s"), List.of(program));
            Http http = new Http(server.address(program));

            assertAll(
                    () -> assertOnlyDependentBeansAreDestroyed(http),
                    () -> assertThat(List.of("header", "own", "joined", "claimed", "stage"))
                            .allSatisfy(call -> assertThrowingCallbackLocksNoKey(http, call)));
        }
    }

    private static void assertOnlyDependentBeansAreDestroyed(Http http) {
        // The library looks some beans up once, and retains them. The first round creates those.
        useEachBean(http);
        int retained = Integer.parseInt(http.get("extended/live"));

        useEachBean(http);

        assertThat(http.get("extended/live")).asInt().isEqualTo(retained);
        assertThat(http.get("extended/destroyed")).isEqualTo("0");
    }

    private static void useEachBean(Http http) {
        String key = UUID.randomUUID().toString();
        assertThat(List.of("ann", "bob"))
                .map(user -> Http.text(http.call("extended/order/" + user + "/" + key)))
                .containsExactly("ordered for ann", "ordered for bob");
        assertThat(List.of("tea", "tea", "milk"))
                .map(body -> Http.text(http.keyed("extended/echo", key, body)))
                .containsExactly("tea", "tea", "rendered");
        Eventually.holds(
                PATIENCE, () -> Http.text(http.call("extended/charge/" + key)).equals("reconciled"));
    }

    private static void assertThrowingCallbackLocksNoKey(Http http, String call) {
        String key = UUID.randomUUID().toString();
        String path = "callbacks/" + call + "/" + key;

        assertThat(http.keyed(path, key, "").statusCode()).isEqualTo(500);
        assertThat(Http.text(http.keyed(path, key, "")))
                .as("the retry after the rollback")
                .isEqualTo("run 2");
        assertThat(Http.text(http.keyed(path, key, "")))
                .as("the duplicate after the commit")
                .isEqualTo("run 2");
    }
}
