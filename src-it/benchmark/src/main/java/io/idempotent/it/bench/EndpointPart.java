// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.idempotent.it.PayaraMicro;
import io.idempotent.testing.Release;
import io.idempotent.testing.archive.Libraries;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Measures the JPA endpoint with the checkout, with the previous release and without the library, in one Payara Micro. */
final class EndpointPart implements Part {
    private static final Duration WARM_UP = Duration.ofSeconds(200);
    private static final Duration ALL_ROUNDS = Duration.ofSeconds(120);
    private static final Load SLICE = Load.of(HttpTable.CALLERS, Duration.ofMillis(200));

    private static final String CURRENT = "current";
    private static final String PREVIOUS = "previous";
    private static final String CORS = "cors";

    @Override
    public void run(Setting setting) throws Exception {
        Path directory = Files.createDirectories(setting.directory().resolve("endpoint-" + System.nanoTime()));
        try (PostgresUnderTest postgres = new PostgresUnderTest()) {
            String database = postgres.createDatabase();
            try (PayaraMicro server =
                            ServerPart.deploy(directory, ServerPart.poolOfTheGuide(postgres.port(), database), pack());
                    LedgerCounters counters = new LedgerCounters(postgres, database)) {
                Endpoints endpoints = new Endpoints(server.address(), counters);
                HttpRivals all = endpoints.ofBothReleases();
                all.warmUp(HttpTable.CALLERS, setting.length().inProportion(WARM_UP), postgres, List.of(database));
                publish(all.rates(SLICE, setting.length().inProportion(ALL_ROUNDS)), setting.report());
                endpoints.forTheManual().measure(setting);
            }
        }
    }

    private static Map<String, WebArchive> pack() {
        Map<String, WebArchive> wars = new LinkedHashMap<>();
        wars.put(OrderRequests.RIVALS, ServerPart.packWithoutLibrary(ServerPart.LOCAL_DATASOURCE));
        for (String release : List.of(CURRENT, PREVIOUS)) {
            Libraries jars = release.equals(CURRENT) ? Libraries.own() : Libraries.of(Release.previous());
            wars.put(release, withOwnTables(release, jars));
            wars.put(release + CORS, withOwnTables(release + CORS, jars).addClass(HeaderOnlyFilter.class));
        }
        return wars;
    }

    private static WebArchive withOwnTables(String war, Libraries jars) {
        return ServerPart.pack(jars, ServerPart.LOCAL_DATASOURCE, "idempotent.sql.table-prefix=" + war + "_");
    }

    private static void publish(Map<String, Series> rates, Report report) {
        Grid grid = new Grid();
        for (String release : List.of(PREVIOUS, CURRENT)) {
            String column = release.equals(CURRENT) ? "this release" : PreviousRelease.VERSION;
            Series withKey = rates.get(release + "/header");
            grid.add("header key, to the inbox", column, withKey.over(rates.get(OrderRequests.RIVALS + "/inbox")));
            grid.add(
                    "behind a CORS filter, to none",
                    column,
                    rates.get(release + CORS + "/header").over(withKey));
            grid.add(
                    "no annotation, to a WAR without the library",
                    column,
                    rates.get(release + "/plain").over(rates.get(OrderRequests.RIVALS + "/plain")));
        }
        grid.publish(report, Page.INTERNALS, "Throughput of the JPA endpoint, with " + HttpTable.CALLERS + " callers");
    }

    private record Endpoints(URI server, LedgerCounters counters) {
        HttpRivals ofBothReleases() {
            List<HttpRival> all =
                    new ArrayList<>(List.of(at(OrderRequests.RIVALS, "plain"), at(OrderRequests.RIVALS, "inbox")));
            for (String release : List.of(CURRENT, PREVIOUS)) {
                all.addAll(List.of(at(release, "plain"), at(release, "header"), at(release + CORS, "header")));
            }
            return new HttpRivals(all);
        }

        HttpTable forTheManual() {
            List<HttpRival> rivals = List.of(
                    named(HttpTable.PLAIN, OrderRequests.RIVALS, "plain"),
                    named(HttpTable.INBOX, OrderRequests.RIVALS, "inbox"),
                    named("header key", CURRENT, "header"));
            return new HttpTable(
                    Page.MANUAL, "With JPA: five reads, three writes and a returned entity", new HttpRivals(rivals));
        }

        private HttpRival at(String war, String path) {
            return named(war + "/" + path, war, path);
        }

        private HttpRival named(String name, String war, String path) {
            URI address = server.resolve(war + "/api/orders/jpa/" + path);
            return new HttpRival(name, counters, new Endpoint(address, OrderBodies.withLines(0))::post);
        }
    }
}
