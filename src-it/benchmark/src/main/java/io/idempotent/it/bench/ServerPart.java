// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.idempotent.it.PayaraMicro;
import io.idempotent.testing.Jars;
import io.idempotent.testing.Page;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.postgresql.ds.PGSimpleDataSource;

/** Measures the guide's set-up over HTTP, on Payara Micro and PostgreSQL, against the endpoint without the annotation. */
final class ServerPart implements Part {
    private static final String PLAIN = "without the annotation";
    private static final int CALLERS = 32;
    private static final int WARM_UP_SECONDS = 180;
    private static final int ROUNDS = 27;

    private record War(String contextRoot, String label, Libraries libraries, String settings) {}

    @Override
    public void run(Setting setting) throws Exception {
        Path directory = Files.createDirectories(setting.directory().resolve("server-" + System.nanoTime()));
        try (PostgresUnderTest postgres = new PostgresUnderTest();
                RedisUnderTest redis = RedisUnderTest.start()) {
            String database = postgres.createDatabase();
            String groups = "idempotent.sql.group-reservations=true";
            String address = "idempotent.redis.address=" + redis.address();
            List<War> wars = List.of(
                    new War("sql", "", Libraries.own(), ""),
                    new War("groups", ", groups", Libraries.own(), groups),
                    new War("redis", ", Redisson", Libraries.ownAndRedisson(), address),
                    new War("both", ", Redisson, groups", Libraries.ownAndRedisson(), address + "\n" + groups));
            Path commands = Files.write(directory.resolve("postgresql.txt"), poolOfTheGuide(postgres, database));
            List<String> switches = new ArrayList<>(List.of(
                    "--addlibs",
                    Jars.jarOf(PGSimpleDataSource.class).toString(),
                    "--postbootcommandfile",
                    commands.toString()));
            wars.forEach(war ->
                    switches.addAll(List.of("--deploy", pack(war, directory).toString())));
            try (PayaraMicro server =
                    PayaraMicro.startForBenchmark(directory, switches, "sql/api/payments", Map.of())) {
                HttpRivals rivals = new HttpRivals(postgres);
                URI plain = server.address().resolve("sql/api/payments/SO-7/plain");
                rivals.add(PLAIN, database, key -> rivals.post(HttpRequest.newBuilder(plain)));
                wars.forEach(war -> connect(rivals, server, war, database));
                measure(setting, rivals);
            }
            if (redis.size() == 0) {
                throw new IllegalStateException("No WAR has used Redis");
            }
        }
    }

    private static List<String> poolOfTheGuide(PostgresUnderTest postgres, String database) throws IOException {
        return Page.source("docs/guide/redis.md")
                .lines()
                .filter(line -> line.startsWith("create-jdbc-connection-pool ") || line.startsWith("set resources."))
                .map(line -> line.replaceFirst(
                        "portNumber=.*:password",
                        "portNumber=%d:databaseName=%s:user=postgres:password".formatted(postgres.port(), database)))
                .toList();
    }

    private static Path pack(War war, Path directory) {
        return TestArchives.write(
                TestArchives.war(
                                war.libraries(),
                                "idempotent.datasource=java:comp/DefaultDataSource",
                                "idempotent.http.allow-anonymous=true",
                                "idempotent.http.token.per-minute=1000000",
                                war.settings())
                        .addClass(PaymentApplication.class),
                directory.resolve(war.contextRoot() + ".war"));
    }

    /** A call with a token also fetches that token, as the guide's form does. */
    private static void connect(HttpRivals rivals, PayaraMicro server, War war, String database) {
        server.await(war.contextRoot() + "/api/payments");
        URI api = server.address().resolve(war.contextRoot() + "/api/");
        rivals.add(
                "header key" + war.label(),
                database,
                key -> rivals.post(
                        HttpRequest.newBuilder(api.resolve("payments/SO-7")).header("Idempotency-Key", key)));
        rivals.add("token" + war.label(), database, key -> {
            String issued = rivals.post(HttpRequest.newBuilder(api.resolve("idempotent/token")))
                    .body();
            rivals.post(HttpRequest.newBuilder(api.resolve("payments/SO-7/token"))
                    .header("Idempotency-Key", issued.split("\"", -1)[3]));
        });
    }

    private static void measure(Setting setting, HttpRivals rivals) throws Exception {
        int rounds = setting.length().inProportion(ROUNDS);
        rivals.warmUp(CALLERS, Duration.ofSeconds(setting.length().inProportion(WARM_UP_SECONDS)));
        Map<String, Series> busy = rivals.rates(Load.of(CALLERS, Duration.ofMillis(400)), rounds);
        Map<String, Series> quiet = rivals.rates(Load.of(1, Rounds.SLICE), rounds);
        Series plain = busy.remove(PLAIN);
        Grid grid = new Grid();
        busy.forEach((name, rates) -> {
            grid.add(name, "throughput of " + CALLERS + " callers", rates.over(plain));
            grid.add(
                    name,
                    "added ms for one caller",
                    addedMillis(quiet.get(name).values(), quiet.get(PLAIN).values()));
        });
        grid.publish(setting.report(), "Over HTTP, compared with no annotation");
        setting.report()
                .text("Requests per second " + PLAIN + ": " + plain.text() + ", and for one caller "
                        + quiet.get(PLAIN).text());
    }

    private static Series addedMillis(List<Double> rates, List<Double> plainRates) {
        return new Series(IntStream.range(0, rates.size())
                .mapToObj(round -> 1000 / rates.get(round) - 1000 / plainRates.get(round))
                .toList());
    }
}
