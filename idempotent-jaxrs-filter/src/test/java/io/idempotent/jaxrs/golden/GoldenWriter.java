// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.golden;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.json.JsonObject;

import io.idempotent.Idempotent;
import io.idempotent.jaxrs.fixtures.GoldenServer;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Jars;
import io.idempotent.testing.RedisProcess;

/** Writes the golden records of the release that is on the class path. The script {@code .ci/release/write-golden-records} starts it. */
public final class GoldenWriter {
    /** For at most one lease after a commit, a duplicate still expects the first response. */
    private static final Duration UNTIL_A_RESPONSE_IS_LOST = Duration.ofSeconds(35);

    private GoldenWriter() {}

    /** The argument is the name of the release's directory. */
    public static void main(String[] arguments) {
        try {
            System.out.println("Writing with " + Jars.urlOf(Idempotent.class));
            for (Store store : Store.values()) {
                write(arguments[0], store);
            }
        } catch (Exception | AssertionError failure) {
            failure.printStackTrace();
            System.exit(1);
        }
        System.exit(0);
    }

    /** The later requests go to a new installation with the dumped records, as they do in the test. */
    private static void write(String release, Store store) throws Exception {
        Files.createDirectories(store.directory(release).getParent());
        Path directory = Files.createDirectory(store.directory(release));
        Scenario scenario = writeRecords(release, store, directory);
        if (!scenario.heldRequests.isEmpty()) {
            Thread.sleep(UNTIL_A_RESPONSE_IS_LOST.toMillis());
        }
        try (RedisProcess redis = RedisProcess.started();
                GoldenServer server = store.startOnRecords(release, redis)) {
            GoldenFiles.write(directory.resolve("later-requests.jsonl"), exchanges(scenario.laterRequests, server));
        }
    }

    private static Scenario writeRecords(String release, Store store, Path directory) throws Exception {
        Optional<String> database = store.newDatabase();
        try (RedisProcess redis = RedisProcess.started();
                GoldenServer server = store.start(release, database, redis)) {
            Scenario scenario = withLastingTokens(release, store, server);
            GoldenFiles.write(directory.resolve("first-requests.jsonl"), exchanges(scenario.firstRequests, server));
            List<FutureTask<JsonObject>> running = new ArrayList<>(List.of(begin(Scenario.RUNNING, 1, server)));
            for (Request held : scenario.heldRequests) {
                // The method counts as one run, and the filter that holds the response as another.
                running.add(begin(held, 2, server));
            }

            if (database.isPresent()) {
                Files.writeString(directory.resolve("schema.sql"), schema(store));
                GoldenFiles.write(directory.resolve("rows.jsonl"), Rows.dump(database.get()));
            }
            GoldenFiles.write(directory.resolve("redis.jsonl"), RedisValues.dump(redis));

            Scenario.FINISH.sendTo(server);
            if (!scenario.heldRequests.isEmpty()) {
                Scenario.SEND_HELD_RESPONSES.sendTo(server);
            }
            for (FutureTask<JsonObject> request : running) {
                request.get();
            }
            return scenario;
        }
    }

    /** No setting lets a token last longer than 30 days, so the release issues these by a clock that is a century ahead. */
    private static Scenario withLastingTokens(String release, Store store, GoldenServer server) throws Exception {
        token(server, "");
        BeanManager beans = CDI.current().getBeanManager();
        Bean<?> bean = beans.getBeans(Object.class, Any.Literal.INSTANCE).stream()
                .filter(candidate -> candidate.getBeanClass().getSimpleName().equals("Tokens"))
                .findFirst()
                .orElseThrow();
        Object tokens = beans.getContext(bean.getScope()).get(bean);
        Field clock = bean.getBeanClass().getDeclaredField("clock");
        clock.setAccessible(true);
        clock.set(tokens, Clock.offset(Clock.systemUTC(), Duration.ofDays(36_500)));
        return new Scenario(
                store,
                GoldenFiles.additions(release),
                token(server, ""),
                token(server, "?operation=checkout"),
                token(server, ""));
    }

    static String token(GoldenServer server, String query) throws Exception {
        JsonObject response = Request.post("idempotent/token" + query).sendTo(server);
        return GoldenFiles.parse(response.getString("body")).getString("token");
    }

    private static FutureTask<JsonObject> begin(Request request, int runs, GoldenServer server) throws Exception {
        int before = server.runs();
        FutureTask<JsonObject> running = new FutureTask<>(() -> request.sendTo(server));
        new Thread(running).start();
        Eventually.holds(Duration.ofMinutes(1), () -> {
            try {
                return server.runs() >= before + runs;
            } catch (Exception failure) {
                throw new IllegalStateException(failure);
            }
        });
        return running;
    }

    private static List<JsonObject> exchanges(List<Request> requests, GoldenServer server) throws Exception {
        List<JsonObject> exchanges = new ArrayList<>();
        for (Request request : requests) {
            exchanges.add(GoldenFiles.JSON
                    .createObjectBuilder()
                    .add("request", request.toJson())
                    .add("response", request.sendTo(server))
                    .build());
        }
        return exchanges;
    }

    /** The scripts that the release runs on an empty database: one since 1.0.0, and up to two before. */
    private static String schema(Store store) throws IOException {
        Optional<String> complete = script("sql", store, "schema.sql");
        return complete.isPresent()
                ? complete.get()
                : script("internal/sql", store, "schema.sql").orElseThrow()
                        + script("internal/sql", store, "migration-2.sql").orElse("");
    }

    private static Optional<String> script(String folder, Store store, String name) throws IOException {
        try (InputStream script = Idempotent.class.getResourceAsStream(
                "/io/idempotent/" + folder + "/" + store.directoryName() + "/" + name)) {
            return script == null
                    ? Optional.empty()
                    : Optional.of(new String(script.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
