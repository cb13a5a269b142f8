// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.idempotent.it.PayaraMicro;
import io.idempotent.testing.DefaultsLevel;
import io.idempotent.testing.Jars;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.postgresql.ds.PGSimpleDataSource;

/** Measures what exact replay costs a first request behind a CORS filter, with three WARs in one Payara Micro on PostgreSQL. */
final class CorsPart implements Part {
    /** The time is fixed, because {@link Load#untilCompiled} cannot see the server's JIT compiler. */
    private static final int WARM_UP_SECONDS = 90;

    private static final int ROUNDS = 45;

    /** A request takes much longer than a call in the other parts, so a slice is longer than {@link Rounds#SLICE}. */
    private static final Duration SLICE = Duration.ofMillis(300);

    /** Payara demands a password, which the database does not check. */
    private static final String WEB_XML = """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <data-source>
                <name>%s</name>
                <class-name>org.postgresql.ds.PGSimpleDataSource</class-name>
                <url>%s</url>
                <user>postgres</user>
                <password>test</password>
              </data-source>
            </web-app>
            """;

    /** The settings of one deployment, and how often a request must update its record under them. */
    private enum Variant {
        BASELINE("defaults 1.1", 1, "idempotent.defaults=1.1"),
        UNDECLARED("defaults " + DefaultsLevel.NEWEST, 2, ""),
        DECLARED(
                "defaults " + DefaultsLevel.NEWEST + ", filter declared repeatable",
                1,
                "idempotent.http.repeatable-providers=" + CorsApplication.CorsFilter.class.getCanonicalName());

        private final String label;
        private final int updates;
        private final String settings;

        Variant(String label, int updates, String settings) {
            this.label = label;
            this.updates = updates;
            this.settings = "idempotent.http.allow-anonymous=true\n" + settings;
        }

        String payments() {
            return contextRoot() + "/api/payments";
        }

        String contextRoot() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Map<Variant, String> databases = new EnumMap<>(Variant.class);
    private final Map<Variant, Way> ways = new EnumMap<>(Variant.class);

    @Override
    public void run(Setting setting) throws Exception {
        Path directory = Files.createDirectories(setting.directory().resolve("cors-" + System.nanoTime()));
        Grid ratios = new Grid();
        try (PostgresUnderTest postgres = new PostgresUnderTest()) {
            try (PayaraMicro server = PayaraMicro.startForBenchmark(
                    directory, packWars(postgres, directory), Variant.BASELINE.payments(), Map.of())) {
                connect(server);
                warmUp(postgres, setting.length());
                compareWithBaseline(postgres, setting.length())
                        .forEach((variant, ratio) -> ratios.add(variant.label, "Payara Micro and PostgreSQL", ratio));
            }
            for (Variant variant : Variant.values()) {
                checkUpdates(postgres, variant);
            }
        }
        ratios.publish(
                setting.report(),
                "First requests behind a CORS filter, compared with defaults 1.1, with " + Selection.callers()
                        + " callers");
    }

    /** Creates a database and a WAR for each variant, and returns the switches with which Payara Micro deploys them. */
    private List<String> packWars(PostgresUnderTest postgres, Path directory) throws IOException, SQLException {
        List<String> switches = new ArrayList<>(
                List.of("--addlibs", Jars.jarOf(PGSimpleDataSource.class).toString()));
        for (Variant variant : Variant.values()) {
            String database = postgres.createDatabase();
            databases.put(variant, database);
            String url = postgres.url(postgres.port(), database);
            WebArchive archive = TestArchives.war(
                            Libraries.own(), "idempotent.datasource=" + CorsApplication.DATASOURCE, variant.settings)
                    .addClass(CorsApplication.class)
                    .setWebXML(new StringAsset(WEB_XML.formatted(CorsApplication.DATASOURCE, url)));
            Path war = TestArchives.write(archive, directory.resolve(variant.contextRoot() + ".war"));
            switches.addAll(List.of("--deploy", war.toString()));
        }
        return switches;
    }

    private void connect(PayaraMicro server) {
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        for (Variant variant : Variant.values()) {
            String payments = variant.payments();
            server.await(payments);
            URI order = server.address().resolve(payments + "/SO-7");
            ways.put(variant, Way.first(variant.label, key -> pay(client, order, key)));
        }
    }

    private static void pay(HttpClient client, URI order, String key) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(order)
                .timeout(Load.REQUEST_TIMEOUT)
                .header("Idempotency-Key", key)
                .header("Origin", CorsApplication.ORIGIN)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IllegalStateException(response + ": " + response.body());
        }
        if (response.headers().firstValue("Access-Control-Allow-Origin").isEmpty()) {
            throw new IllegalStateException(response + " has not passed the CORS filter");
        }
    }

    /** Each WAR has its own copy of the library's classes, so each gets the same number of requests. */
    private void warmUp(PostgresUnderTest postgres, Length length) throws Exception {
        List<Way> all = List.copyOf(ways.values());
        Load load = Load.of(
                Selection.callers(),
                Duration.ofSeconds(length.inProportion(WARM_UP_SECONDS)).dividedBy(2));
        for (int half = 0; half < 2; half++) {
            load.run((caller, number) ->
                    all.get((int) (number % all.size())).work().call(caller, number));
            for (String database : databases.values()) {
                postgres.analyze(database);
            }
        }
    }

    /**
     * Measures every WAR in each round, in rotating order. The JIT compiler is still at work during the rounds, so a WAR
     * that got more requests than the others would become faster.
     */
    private Map<Variant, Series> compareWithBaseline(PostgresUnderTest postgres, Length length) throws Exception {
        Map<Variant, Series> ratios = new EnumMap<>(Variant.class);
        List<Variant> order = new ArrayList<>(List.of(Variant.values()));
        for (int round = 0; round < Math.max(order.size(), length.inProportion(ROUNDS)); round++) {
            Map<Variant, Double> rates = new EnumMap<>(Variant.class);
            for (Variant variant : order) {
                rates.put(variant, slice(postgres, variant));
            }
            double baseline = rates.remove(Variant.BASELINE);
            rates.forEach((variant, rate) -> ratios.computeIfAbsent(variant, any -> new Series(new ArrayList<>()))
                    .values()
                    .add(rate / baseline));
            Collections.rotate(order, 1);
        }
        return ratios;
    }

    /** Returns the requests per second in one more slice. */
    private double slice(PostgresUnderTest postgres, Variant variant) throws Exception {
        return ways.get(variant)
                .measure(() -> payments(postgres, variant), Load.of(Selection.callers(), SLICE))
                .perSecond();
    }

    private long payments(PostgresUnderTest postgres, Variant variant) {
        try {
            return postgres.number(databases.get(variant), "SELECT count(*) FROM ledger");
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** Fails unless exactly the undeclared filter has cost one more UPDATE for each request. */
    private void checkUpdates(PostgresUnderTest postgres, Variant variant) throws Exception {
        long payments = payments(postgres, variant);
        long updates = postgres.updatedRecords(databases.get(variant));
        String found = variant.label + ": " + updates + " updates of records in " + payments + " requests";
        System.out.println("  " + found);
        if (updates != payments * variant.updates) {
            throw new IllegalStateException(found + ", but each request should make " + variant.updates);
        }
    }
}
