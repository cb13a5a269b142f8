// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.metrics;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import io.idempotent.it.archive.shop.Shop;
import io.idempotent.it.server.BuildOutputs;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.DroppingServer;
import io.idempotent.it.server.HelidonServer;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.KeptServer;
import io.idempotent.it.server.OpenLibertyServer;
import io.idempotent.it.server.PayaraAutodeployServer;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Page;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** With the manual's settings, each runtime exposes the metrics under the names that the alerts ask for. */
@Tag("slow")
class MetricsIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String METRICS = "/metrics?scope=application";
    private static final String SETTINGS = """
            idempotent.datasource=java:comp/DefaultDataSource
            idempotent.reconcile.interval=1s
            """;

    @Test
    void payara() throws Exception {
        try (OtlpReceiver collector = new OtlpReceiver();
                DroppingServer server = new PayaraAutodeployServer("Payara metrics")) {
            Deployment shop = Deployment.of("shop", createWar(collector.settings()), Till.READY);
            server.start(OtlpReceiver.environment(), List.of(shop));
            assertPublishes(server, shop, "shop");
            Deployment stock = Deployment.of("stock", createWar(""), Till.READY);
            assertApplicationsStayApart(server, shop, List.of(stock, stock));
            assertCopiedObserverCountsOnce(server);
            assertRejectedMetricIsReported(server);
            collector.assertReceivesMetricsAndSpans();
        }
    }

    @Test
    @Tag("nightly")
    void openLiberty() throws Exception {
        String elements = ManualSettings.findBlock("operations/monitoring.md", "xml", "mpMetrics");
        try (DroppingServer server = new OpenLibertyServer("Liberty metrics", elements)) {
            Deployment shop = Deployment.of("shop", createWar(""), Till.READY);
            server.start(Map.of(), List.of(shop));
            assertPublishes(server, shop, "shop");
            Deployment stock = Deployment.of("stock", createWar(""), Till.READY);
            assertApplicationsStayApart(server, shop, List.of(stock, stock, createEar()));
        }
    }

    @Test
    @Tag("nightly")
    void openLiberty_withItsOwnTagForTheApplication_warnsAndServesCalls() throws IOException {
        String elements = ManualSettings.findBlock("operations/monitoring.md", "xml", "mpMetrics");
        // A poll before the application's start would register Liberty's own HTTP timer without the application's tag.
        // Liberty would then fail every later request, so this filter turns that timer off.
        elements += "<monitor filter='JVM'/>";
        try (ServerProcess server = new OpenLibertyServer("Liberty named metrics", elements)) {
            Deployment shop = Deployment.of("shop", createWar("mp.metrics.appName=store"), Till.READY);
            server.start(Map.of(), List.of(shop));
            Eventually.holds(LIMIT, () -> server.log().contains("IDEMPOTENT-862"));
            Http http = new Http(server.address(shop));
            payTwice(http);
            assertThat(http.get("/metrics")).doesNotContain("idempotent_calls_waiting");
        }
    }

    @Test
    @Tag("nightly")
    void helidon() throws IOException {
        JavaArchive till = ShrinkWrap.create(JavaArchive.class)
                .addClasses(Till.class, Undecided.class)
                .addAsManifestResource(EmptyAsset.INSTANCE, "beans.xml")
                .addAsResource(TestArchives.settings(ManualSettings.microProfileMetrics()), TestArchives.SETTINGS);
        Path jar = TestArchives.write(till, BuildOutputs.newDirectory("wars").resolve("till.jar"));
        try (RedisProcess redis = RedisProcess.started();
                ServerProcess server = new HelidonServer("Helidon metrics", jar)) {
            Deployment program = new Deployment("", Path.of(""), Till.READY);
            server.start(Map.of("IDEMPOTENT_REDIS_ADDRESS", redis.address()), List.of(program));
            // Helidon opens its port before the application's migrations have run.
            assertThat(Eventually.becomesTrue(LIMIT, () -> server.log().contains("Stores: H2")))
                    .isTrue();
            assertPublishes(server, program, "application");
        }
    }

    @Test
    void wildFly_hasNoSuchApi_andStartsWithAWarning() throws IOException {
        try (ServerUnderTest server = KeptServer.wildFly()) {
            Deployment shop = Deployment.of("shop", createWar(""), Till.READY);
            server.start(Map.of(), List.of(shop));
            payTwice(new Http(server.address(shop)));
            assertThat(server.log()).contains("IDEMPOTENT-860");
        }
    }

    private static void assertPublishes(ServerProcess server, Deployment deployment, String name) {
        Http http = new Http(server.address(deployment));
        String own = tag(name);
        payTwice(http);
        assertThat(server.log()).doesNotContain("IDEMPOTENT-86");
        awaitSamples(http, List.of(1.0, 1.0), "call_duration_seconds_count", own, "idempotent_operation=\"till-pay\"");
        awaitSamples(
                http,
                List.of(1.0),
                "call_buckets_total",
                own,
                "till-pay",
                "idempotent_outcome=\"replayed\"",
                "le=\"+Inf\"");
        awaitSamples(http, List.of(0.0), "calls_waiting", own);
        awaitSamples(http, List.of(1.0), "datasource_up", own, "idempotent_datasource=");
        awaitSamples(http, List.of(0.0), "lease_renewals_total", own, "idempotent_answer=\"lost\"");
        awaitSamples(http, List.of(3600.0), "job_period_seconds", own, "till-close");
        awaitSamples(http, List.of(0.0), "job_overrun_seconds", own, "till-close");

        // A background thread adds and removes the series of calls in doubt.
        http.call("till/charge/" + UUID.randomUUID());
        awaitSamples(http, List.of(1.0), "in_doubt_calls", own);
        Eventually.holds(LIMIT, () -> scrape(http, "in_doubt_age_seconds", own).size() == 1);
        http.call("till/settle");
        awaitSamples(http, List.of(), "in_doubt_age_seconds", own);
    }

    /** Deploys and undeploys the others in turn beside the first application, whose series must not change. */
    private static void assertApplicationsStayApart(DroppingServer server, Deployment first, List<Deployment> others) {
        Http http = new Http(server.address(first));
        for (Deployment other : others) {
            server.deploy(other);
            assertPublishes(server, other, other.name());
            server.undeploy(other);
            awaitSamples(http, List.of(), "", tag(other.name()));
            awaitSamples(http, List.of(0.0), "calls_waiting");
            awaitSamples(http, List.of(1.0, 1.0), "call_duration_seconds_count", "till-pay");
        }
    }

    private static void assertCopiedObserverCountsOnce(DroppingServer server) throws Exception {
        Http http = deployWith(server, "observed", Page.snippet("CallMetrics"));
        payTwice(http);
        // Two of the series are those of the first application.
        awaitSamples(http, List.of(1.0, 1.0, 1.0, 1.0), "call_duration_seconds_count", "till-pay");
        awaitSamples(http, List.of(0.0), "calls_waiting", tag("observed"));
        assertThat(http.get(METRICS)).contains("shop_call_duration");
        assertThat(server.log()).doesNotContain("IDEMPOTENT-86");
    }

    private static void assertRejectedMetricIsReported(DroppingServer server) throws Exception {
        String observer = """
                package shop;

                import jakarta.enterprise.context.ApplicationScoped;
                import jakarta.enterprise.context.Initialized;
                import jakarta.enterprise.event.Observes;
                import org.eclipse.microprofile.metrics.MetricRegistry;

                @ApplicationScoped
                public class Clash {
                    void register(@Observes @Initialized(ApplicationScoped.class) Object event, MetricRegistry metrics) {
                        metrics.timer("idempotent_call_buckets");
                    }
                }
                """;
        Http http = deployWith(server, "clashing", Page.ofJava(observer));
        payTwice(http);
        awaitSamples(http, List.of(), "", tag("clashing"));
        Eventually.holds(LIMIT, () -> server.log().contains("IDEMPOTENT-861"));
    }

    private static Http deployWith(DroppingServer server, String name, Page observer) throws Exception {
        Path classes = BuildOutputs.newDirectory("compiled");
        Page.compiled(classes, observer);
        Deployment war = Deployment.of(name, TestArchives.addClasses(createWar(""), classes, ".*\\.class"), Till.READY);
        server.deploy(war);
        return new Http(server.address(war));
    }

    private static void payTwice(Http http) {
        String path = "till/pay/" + UUID.randomUUID();
        assertThat(List.of(http.call(path), http.call(path)))
                .extracting(Http::text)
                .containsOnly("paid");
    }

    private static WebArchive createWar(String settings) throws IOException {
        return TestArchives.war(Libraries.own(), SETTINGS, ManualSettings.microProfileMetrics(), settings)
                .addClasses(Shop.class, Till.class, Undecided.class);
    }

    /** Payara Micro cannot deploy an EAR. */
    private static Deployment createEar() throws IOException {
        JavaArchive shared = ShrinkWrap.create(JavaArchive.class, "shared.jar")
                .addClass(Undecided.class)
                .addAsManifestResource(EmptyAsset.INSTANCE, "beans.xml")
                .addAsResource(
                        TestArchives.settings(SETTINGS, ManualSettings.microProfileMetrics()), TestArchives.SETTINGS);
        EnterpriseArchive ear = Libraries.own()
                .addTo(ShrinkWrap.create(EnterpriseArchive.class), "lib")
                .addAsLibrary(shared)
                .addAsModule(ShrinkWrap.create(WebArchive.class, "office.war").addClasses(Shop.class, Till.class));
        return Deployment.of("office", ear, Till.READY);
    }

    private static String tag(String application) {
        return "idempotent_application=\"" + application + '"';
    }

    private static void awaitSamples(Http http, List<Double> expected, String metric, String... labels) {
        assertThat(Eventually.becomesTrue(
                        LIMIT, () -> scrape(http, metric, labels).equals(expected)))
                .withFailMessage(() -> metric + List.of(labels) + " is not " + expected + " in\n" + http.get(METRICS))
                .isTrue();
    }

    /** Returns the values of the samples that have all the labels. An empty name stands for all of the library's metrics. */
    private static List<Double> scrape(Http http, String metric, String... labels) {
        String start = "idempotent_" + (metric.isEmpty() ? "" : metric + "{");
        return http.get(METRICS)
                .lines()
                .filter(line -> line.startsWith(start) && Stream.of(labels).allMatch(line::contains))
                .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' '))))
                .toList();
    }
}
