// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.idempotent.it.PayaraMicro;
import io.idempotent.it.bench.war.OrderApplication;
import io.idempotent.testing.Jars;
import io.idempotent.testing.Page;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Measures the guide's set-up over HTTP, on Payara Micro and PostgreSQL. The rivals are the endpoint without the
 * annotation, and a hand-written inbox.
 */
final class ServerPart implements Part {
    private static final Duration WARM_UP = Duration.ofSeconds(200);
    private static final Duration DISTANT_WARM_UP = Duration.ofSeconds(90);
    static final String LOCAL_DATASOURCE = "java:comp/DefaultDataSource";
    private static final String DISTANT_DATASOURCE = "jdbc/distant";

    /** The shared cache is off, as it must be on several nodes, so that each read reaches the database. */
    private static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="shop">
                <jta-data-source>%s</jta-data-source>
                <shared-cache-mode>NONE</shared-cache-mode>
              </persistence-unit>
            </persistence>""";

    /** The share of updates that may come from elsewhere, for example from the lease renewal of a slow request. */
    private static final double STRAY_UPDATES = 0.005;

    @Override
    public void run(Setting setting) throws Exception {
        Path directory = Files.createDirectories(setting.directory().resolve("server-" + System.nanoTime()));
        try (PostgresUnderTest postgres = new PostgresUnderTest();
                RedisUnderTest redis = RedisUnderTest.start();
                LatencyProxy network = LatencyProxy.to(
                        URI.create("tcp://127.0.0.1:" + postgres.port()), DistantTable.ROUND_TRIP.dividedBy(2))) {
            String database = postgres.createDatabase();
            List<HttpRival> measured = new ArrayList<>();
            try (PayaraMicro server = start(directory, pools(postgres.port(), network.port(), database), redis);
                    LedgerCounters counters = new LedgerCounters(postgres, database)) {
                OrderRequests requests = new OrderRequests(server.address(), counters);
                requests.checkThatInboxReplays();
                List<HttpTable> tables = List.of(requests.small(), requests.large(Selection.lines()));
                HttpRivals rivals = new HttpRivals(tables.stream()
                        .flatMap(table -> table.rivals().all().stream())
                        .toList());
                rivals.warmUp(HttpTable.CALLERS, setting.length().inProportion(WARM_UP), postgres, List.of(database));
                for (HttpTable table : tables) {
                    table.measure(setting);
                }
                measured.addAll(rivals.all());

                DistantTable distant = requests.distant();
                Duration warmUp = setting.length().inProportion(DISTANT_WARM_UP);
                distant.rivals().warmUp(HttpTable.CALLERS, warmUp, postgres, List.of(database));
                postgres.delayFlushes(DistantTable.FLUSH);
                distant.measure(setting);
                measured.addAll(distant.rivals().all());
            }
            checkUpdates(new HttpRivals(measured), postgres, database);
            if (redis.size() == 0) {
                throw new IllegalStateException("No WAR has used Redis");
            }
        }
    }

    /** Returns the commands that create two equal pools for one database, of which the second goes through the proxy. */
    private static List<String> pools(int localPort, int distantPort, String database) throws IOException {
        List<String> commands = new ArrayList<>(poolOfTheGuide(localPort, database));
        commands.add(poolOfTheGuide(distantPort, database).get(0).replaceFirst("\\S+$", "distant"));
        commands.add("create-jdbc-resource --connectionpoolid distant " + DISTANT_DATASOURCE);
        return commands;
    }

    static List<String> poolOfTheGuide(int port, String database) throws IOException {
        return Page.source("docs/operations/redis.md")
                .lines()
                .filter(line -> line.startsWith("create-jdbc-connection-pool ") || line.startsWith("set resources."))
                .map(line -> line.replaceFirst(
                        "portNumber=.*:password",
                        "portNumber=%d:databaseName=%s:user=postgres:password".formatted(port, database)))
                .toList();
    }

    /** Deploys the application without Redisson, with it, and with the distant database, and deploys the rivals. */
    private static PayaraMicro start(Path directory, List<String> pool, RedisUnderTest redis) throws IOException {
        Map<String, WebArchive> wars = new LinkedHashMap<>();
        wars.put(OrderRequests.SQL, pack(Libraries.own(), LOCAL_DATASOURCE, ""));
        wars.put(OrderRequests.RIVALS, packWithoutLibrary(LOCAL_DATASOURCE));
        wars.put(OrderRequests.DISTANT_RIVALS, packWithoutLibrary(DISTANT_DATASOURCE));
        wars.put(OrderRequests.DISTANT, pack(Libraries.own(), DISTANT_DATASOURCE, ""));
        wars.put(
                OrderRequests.REDIS,
                pack(
                        Libraries.ownAndRedisson(),
                        LOCAL_DATASOURCE,
                        String.join(
                                "\n",
                                "idempotent.redis.address=" + redis.address(),
                                "idempotent.redis.key-prefix=idempotent:",
                                "idempotent.redis.retention=24h")));
        return deploy(directory, pool, wars);
    }

    /** Starts a server with these WARs, which are listed by their context roots, and waits until each responds. */
    static PayaraMicro deploy(Path directory, List<String> pool, Map<String, WebArchive> wars) throws IOException {
        List<String> switches = new ArrayList<>(List.of(
                "--addlibs",
                Jars.jarOf(PGSimpleDataSource.class).toString(),
                "--postbootcommandfile",
                Files.write(directory.resolve("postgresql.txt"), pool).toString()));
        List<String> readyPaths = new ArrayList<>();
        for (Map.Entry<String, WebArchive> war : wars.entrySet()) {
            Path file = TestArchives.write(war.getValue(), directory.resolve(war.getKey() + ".war"));
            switches.addAll(List.of("--deploy", file.toString()));
            readyPaths.add(war.getKey() + "/api/orders");
        }
        PayaraMicro server = PayaraMicro.startForBenchmark(directory, switches, readyPaths.get(0), Map.of());
        readyPaths.forEach(server::await);
        return server;
    }

    /** Java ignores an annotation whose class is missing, so this WAR has the same resources. */
    static WebArchive packWithoutLibrary(String datasource) {
        return pack(Libraries.of(List.of()), datasource, "");
    }

    static WebArchive pack(Libraries libraries, String datasource, String setting) {
        return TestArchives.war(
                        libraries,
                        "idempotent.datasource=" + datasource,
                        "idempotent.http.allow-anonymous=true",
                        "idempotent.http.token.per-minute=1000000",
                        // The default is too small for an order of thousands of lines.
                        "idempotent.max-result=67108864",
                        setting)
                .addPackage(OrderApplication.class.getPackage())
                .addAsResource(new StringAsset(UNIT.formatted(datasource)), "META-INF/persistence.xml");
    }

    /** Confirms the reported commits with PostgreSQL's statistics. */
    private static void checkUpdates(HttpRivals rivals, PostgresUnderTest postgres, String database)
            throws SQLException {
        long expected =
                rivals.all().stream().mapToLong(HttpRival::expectedUpdates).sum();
        long updates = postgres.updatedRecords(database);
        String found = updates + " updates of records, and the commits imply " + expected;
        System.out.println("  " + found);
        // The inbox has made one more update, when its replay was checked.
        if (Math.abs(updates - expected) > 1 + expected * STRAY_UPDATES) {
            throw new IllegalStateException(found);
        }
    }
}
