// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.idempotent.it.PayaraMicro;
import io.idempotent.it.bench.war.MediaResource;
import io.idempotent.it.bench.war.OrderApplication;
import io.idempotent.it.bench.war.PurchaseResource;
import io.idempotent.testing.Jars;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.postgresql.ds.PGSimpleDataSource;

/** Measures what exact replay costs a first request behind a CORS filter, with two WARs in one Payara Micro on PostgreSQL. */
final class CorsPart implements Part {
    private static final String DATASOURCE = "java:app/jdbc/orders";
    private static final Duration WARM_UP = Duration.ofSeconds(90);
    private static final Duration ALL_ROUNDS = Duration.ofSeconds(30);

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
        UNDECLARED("undeclared filter", 2, ""),
        DECLARED("declared filter", 1, "idempotent.http.repeatable-providers=" + CorsFilter.class.getCanonicalName());

        private final String label;
        private final int updates;
        private final String settings;

        Variant(String label, int updates, String settings) {
            this.label = label;
            this.updates = updates;
            this.settings = "idempotent.http.allow-anonymous=true\n" + settings;
        }

        String orders() {
            return contextRoot() + "/api/orders";
        }

        String contextRoot() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Map<Variant, String> databases = new EnumMap<>(Variant.class);

    @Override
    public void run(Setting setting) throws Exception {
        Path directory = Files.createDirectories(setting.directory().resolve("cors-" + System.nanoTime()));
        Grid ratios = new Grid();
        try (PostgresUnderTest postgres = new PostgresUnderTest()) {
            try (PayaraMicro server = PayaraMicro.startForBenchmark(
                    directory, packWars(postgres, directory), Variant.DECLARED.orders(), Map.of())) {
                ratios.add(
                        Variant.UNDECLARED.label,
                        "Payara Micro and PostgreSQL",
                        compare(server, postgres, setting.length()));
            }
            for (Variant variant : Variant.values()) {
                checkUpdates(postgres, variant);
            }
        }
        ratios.publish(
                setting.report(),
                Page.INTERNALS,
                "First requests behind a CORS filter, compared with a repeatable one, with " + Selection.callers()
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
                            Libraries.own(), "idempotent.datasource=" + DATASOURCE, variant.settings)
                    .addPackage(OrderApplication.class.getPackage())
                    .deleteClasses(PurchaseResource.class, MediaResource.class)
                    .addClass(CorsFilter.class)
                    .setWebXML(new StringAsset(WEB_XML.formatted(DATASOURCE, url)));
            Path war = TestArchives.write(archive, directory.resolve(variant.contextRoot() + ".war"));
            switches.addAll(List.of("--deploy", war.toString()));
        }
        return switches;
    }

    private Series compare(PayaraMicro server, PostgresUnderTest postgres, Length length) throws Exception {
        try (LedgerCounters undeclared = new LedgerCounters(postgres, databases.get(Variant.UNDECLARED));
                LedgerCounters declared = new LedgerCounters(postgres, databases.get(Variant.DECLARED))) {
            HttpRivals rivals = new HttpRivals(List.of(
                    connect(server, Variant.UNDECLARED, undeclared), connect(server, Variant.DECLARED, declared)));
            rivals.warmUp(Selection.callers(), length.inProportion(WARM_UP), postgres, databases.values());
            Map<String, Series> rates =
                    rivals.rates(Load.of(Selection.callers(), SLICE), length.inProportion(ALL_ROUNDS));
            return rates.get(Variant.UNDECLARED.label).over(rates.get(Variant.DECLARED.label));
        }
    }

    private static HttpRival connect(PayaraMicro server, Variant variant, LedgerCounters counters) {
        server.await(variant.orders());
        Endpoint orders =
                new Endpoint(server.address().resolve(variant.orders() + "/header"), OrderBodies.withLines(0));
        return new HttpRival(variant.label, counters, key -> {
            Endpoint.Response response = orders.post(Map.of("Idempotency-Key", key, "Origin", CorsFilter.ORIGIN));
            if (response.headers().apply("Access-Control-Allow-Origin") == null) {
                throw new IllegalStateException("A response has not passed the CORS filter");
            }
        });
    }

    /** Fails unless exactly the undeclared filter has cost one more UPDATE for each request. */
    private void checkUpdates(PostgresUnderTest postgres, Variant variant) throws Exception {
        long orders = postgres.number(databases.get(variant), "SELECT count(*) FROM ledger");
        long updates = postgres.updatedRecords(databases.get(variant));
        String found = variant.label + ": " + updates + " updates of records in " + orders + " requests";
        System.out.println("  " + found);
        if (updates != orders * variant.updates) {
            throw new IllegalStateException(found + ", but each request should make " + variant.updates);
        }
    }
}
