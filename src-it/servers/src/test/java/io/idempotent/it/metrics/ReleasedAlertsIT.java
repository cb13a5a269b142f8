// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.metrics;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.idempotent.it.archive.shop.Shop;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.PayaraMicroServer;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Jdk;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.Release;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.idempotent.it.metrics.Prometheus.FIRING;
import static io.idempotent.it.metrics.Prometheus.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * An operator who has copied the alerts and the dashboard of 1.7.0 upgrades only the jars. The application publishes its
 * metrics through Micrometer, because 1.7.0 had no setting for MicroProfile Metrics.
 */
@Tag("slow")
class ReleasedAlertsIT {
    private static final Path RELEASE = Release.named("1.7.0").folder();
    private static final String CONFIGURATION = """
            global: { scrape_interval: 2s, evaluation_interval: 2s }
            rule_files: [alerts.yml]
            scrape_configs:
              - job_name: shop
                metrics_path: %s
                static_configs: [{ targets: ['%s'] }]
            """;

    private final ServerProcess server = new PayaraMicroServer("Payara released alerts", "payara-micro", Jdk.from(17));
    private final Panels panels;

    ReleasedAlertsIT() throws IOException {
        panels = Panels.parse(Files.readString(RELEASE.resolve("grafana.json")));
    }

    @Test
    void eachIncidentFiresItsAlert_andEachPanelHasData() throws IOException {
        assumeTrue(Prometheus.isInstalled(), "Prometheus is not installed");
        try (ShopDatabase database = new ShopDatabase();
                RedisProcess redis = RedisProcess.started();
                server) {
            Http node = startNode(database, redis);
            try (Prometheus prometheus = startPrometheus(node.address("meters"))) {
                playHealthyTraffic(prometheus, node);
                playCallInDoubt(prometheus, node);
                playFailedJob(prometheus, node);
                playRedisOutage(prometheus, node, redis);
                playLostLease(prometheus, node);
                prometheus.awaitData(panels);
                playDatabaseOutage(prometheus, node, database);
            }
        }
    }

    private void playHealthyTraffic(Prometheus prometheus, Http node) {
        payUntilFound(prometheus, node, 200, panels.query("Duplicates stopped") + " > 0");
        prometheus.awaitValues(panels.query("Redis"), 1.0);
        assertThat(prometheus.labels("ALERTS", "alertname"))
                .as("pending or firing")
                .isEmpty();
    }

    private void playCallInDoubt(Prometheus prometheus, Http node) {
        assertThat(node.call("till/charge/1").statusCode()).isEqualTo(500);
        prometheus.awaitOnly("CallsInDoubt");
        assertThat(prometheus.labels(FIRING, "idempotent_operation")).containsExactly("till-charge");
        prometheus.awaitValues(panels.query("In doubt"), 1.0);
        assertThat(prometheus.values(panels.query("Oldest in doubt") + " > 10")).hasSize(1);
        node.call("till/settle");
        prometheus.awaitOnly();
        prometheus.awaitValues(panels.query("In doubt"), 0.0);
    }

    private void playFailedJob(Prometheus prometheus, Http node) {
        assertThat(node.call("stocktaking/job").statusCode()).isEqualTo(500);
        prometheus.awaitOnly("JobNotSucceeding");
        assertThat(prometheus.labels(panels.query("Overdue jobs") + " > 0", "idempotent_operation"))
                .containsExactly("stocktaking");
        assertThat(node.call("stocktaking/job").statusCode()).isEqualTo(204);
        prometheus.awaitOnly();
    }

    /** A node learns of the outage from its calls, which succeed without Redis. */
    private void playRedisOutage(Prometheus prometheus, Http node, RedisProcess redis) {
        redis.kill();
        payUntilFound(prometheus, node, 200, panels.query("Redis") + " == 0");
        prometheus.awaitOnly("RedisDown");
        redis.start();
        payUntilFound(prometheus, node, 200, panels.query("Redis") + " == 1");
        prometheus.awaitOnly();
    }

    /** A retry takes the key over from a call that hangs. The alert then fires for an hour. */
    private void playLostLease(Prometheus prometheus, Http node) {
        CompletableFuture<HttpResponse<byte[]>> hanging = node.callLater("stocktaking/shelves/1?hangs=true");
        Eventually.holds(LIMIT, () -> server.log().contains(Stocktaking.HANGS));
        Eventually.holds(LIMIT, () -> node.call("stocktaking/shelves/1").statusCode() == 204);
        node.call("stocktaking/release");
        assertThat(hanging).succeedsWithin(LIMIT);
        prometheus.awaitOnly("LeasesLost");
    }

    private void playDatabaseOutage(Prometheus prometheus, Http node, ShopDatabase database) throws IOException {
        database.close();
        payUntilFound(prometheus, node, 503, "ALERTS{alertstate='firing', alertname='IdempotentCallsUnavailable'}");
    }

    /** Sends each new payment twice, until the query finds a series. Each response must have the status. */
    private static void payUntilFound(Prometheus prometheus, Http node, int status, String query) {
        boolean isFound = Eventually.becomesTrue(LIMIT, () -> {
            String path = "till/pay/" + UUID.randomUUID();
            assertThat(List.of(node.call(path), node.call(path)))
                    .extracting(HttpResponse::statusCode)
                    .containsOnly(status);
            return !prometheus.values(query).isEmpty();
        });
        assertThat(isFound).as("%s finds a series", query).isTrue();
    }

    private Http startNode(ShopDatabase database, RedisProcess redis) {
        WebArchive war = TestArchives.war(
                        Libraries.ownAndRedisson().and(findMicrometer()),
                        "idempotent.datasource=" + Shop.DATASOURCE,
                        "idempotent.redis.address=" + redis.address())
                .addClasses(Shop.class, Till.class, Undecided.class, Stocktaking.class, Meters.class)
                .setWebXML(database.webXml());
        Deployment shop = Deployment.of("shop", war, Till.READY);
        server.provide(database.pool());
        server.start(Map.of(), List.of(shop));
        return new Http(server.address(shop));
    }

    private static Libraries findMicrometer() {
        String[] classPath = System.getProperty("java.class.path").split(File.pathSeparator, -1);
        return Libraries.of(Stream.of(classPath)
                .map(Path::of)
                .filter(jar ->
                        jar.getFileName().toString().matches("(micrometer|simpleclient|HdrHistogram|LatencyUtils).*"))
                .toList());
    }

    private static Prometheus startPrometheus(URI meters) throws IOException {
        return new Prometheus(
                CONFIGURATION.formatted(meters.getPath(), meters.getAuthority()),
                Files.readString(RELEASE.resolve("alerts.yml")));
    }
}
