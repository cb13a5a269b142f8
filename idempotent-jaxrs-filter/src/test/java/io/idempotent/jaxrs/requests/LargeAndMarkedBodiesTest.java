// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.requests;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.zip.GZIPOutputStream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.jaxrs.RequestComparison;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.DoubtDesk;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.testing.RedisProcess;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.idempotent.jaxrs.fixtures.AbstractHttpTest.JSON;
import static org.assertj.core.api.Assertions.assertThat;

/** JSON and forms are compared by value in every store, whatever their size and byte order mark. */
class LargeAndMarkedBodiesTest {
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String MARK = "\ufeff";
    private static final String LARGE = "x".repeat(70_000);
    private static final String HUGE = "x".repeat(1_100_000);
    private static final AtomicInteger RUNS = new AtomicInteger();

    @Path("imports")
    @ApplicationScoped
    @Transactional(rollbackOn = Exception.class)
    public static class Imports {
        @POST
        @Path("whole")
        @Idempotent(name = "import-whole", type = KeyType.HEADER)
        public String compareAllFields(byte[] body) {
            return "import " + RUNS.incrementAndGet();
        }

        @POST
        @Path("stamped")
        @Idempotent(name = "import-stamped", type = KeyType.HEADER)
        @RequestComparison(ignoredFields = "sent")
        public String ignoreTimestamp(byte[] body) {
            return "import " + RUNS.incrementAndGet();
        }
    }

    /** The next version of {@link Imports}, which compares a header and ignores a field. */
    @Path("imports")
    @ApplicationScoped
    @Transactional(rollbackOn = Exception.class)
    public static class LaterImports {
        @POST
        @Path("whole")
        @Idempotent(name = "import-whole", type = KeyType.HEADER)
        @RequestComparison(headers = "X-Account", ignoredFields = "sent")
        public String compareAccount(byte[] body) {
            return "import " + RUNS.incrementAndGet();
        }
    }

    /** A body has one character for each byte. */
    private record Body(String type, String encoding, String bytes) {}

    /** One way to write a body, as a function of its timestamp and its quantity. */
    private record Spelling(String name, BiFunction<Integer, Integer, Body> write) {}

    private static Spelling spelling(String name, String type, String template, Charset charset) {
        return new Spelling(
                name,
                (sent, quantity) -> new Body(
                        type,
                        "identity",
                        new String(
                                template.replace("SENT", "" + sent)
                                        .replace("QUANTITY", "" + quantity)
                                        .getBytes(charset),
                                StandardCharsets.ISO_8859_1)));
    }

    private static Spelling json(String name, String template) {
        return spelling(name, JSON, template, StandardCharsets.UTF_8);
    }

    private static Spelling form(String name, String template) {
        return spelling(name, FORM, template, StandardCharsets.UTF_8);
    }

    private static Spelling compressed(Spelling plain) {
        return new Spelling("compressed " + plain.name(), plain.write().andThen(LargeAndMarkedBodiesTest::gzip));
    }

    private static Body gzip(Body plain) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(plain.bytes().getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException never) {
            throw new IllegalStateException(never);
        }
        return new Body(plain.type(), "gzip", packed.toString(StandardCharsets.ISO_8859_1));
    }

    private static String order(String note) {
        return "{\"sent\":SENT,\"note\":\"th\u00e9" + note + "\",\"quantity\":QUANTITY}";
    }

    private static String reordered(String note) {
        return "{ \"quantity\": QUANTITY.0, \"note\": \"th\\u00e9" + note + "\", \"sent\": SENT }";
    }

    /** The spellings of each list have the same values. */
    private static List<List<Spelling>> sameValues(String note) {
        return List.of(
                List.of(
                        json("small", order("")),
                        json("marked", MARK + order("")),
                        compressed(json("marked", MARK + reordered(""))),
                        spelling("UTF-16LE", JSON + ";charset=UTF-16LE", MARK + order(""), StandardCharsets.UTF_16LE),
                        spelling("UTF-16LE by its mark", JSON, MARK + order(""), StandardCharsets.UTF_16LE),
                        spelling("UTF-16BE by its mark", JSON, MARK + order(""), StandardCharsets.UTF_16BE),
                        json("padded", reordered("") + " ".repeat(note.length()))),
                List.of(
                        json("large", order(note)),
                        json("large and reordered", reordered(note)),
                        compressed(json("large and marked", MARK + order(note)))),
                List.of(
                        form("small form", "sent=SENT&quantity=QUANTITY"),
                        form("padded form", "quantity=QUANTITY&sent=SENT" + "&".repeat(note.length()))),
                List.of(
                        form("large form", "sent=SENT&quantity=QUANTITY&note=+" + note),
                        form("large and reordered form", "note=%20" + note + "&quantity=QUANTITY&sent=SENT")));
    }

    private static String send(RunningServer server, String method, String key, Body body) throws Exception {
        int before = RUNS.get();
        HttpResponse<byte[]> response = server.send(server.request("imports/" + method)
                .headers(TestLogin.HEADER, "ann", "Idempotency-Key", key, "X-Account", "north")
                .headers("Content-Type", body.type(), "Content-Encoding", body.encoding())
                .POST(HttpRequest.BodyPublishers.ofString(body.bytes(), StandardCharsets.ISO_8859_1)));
        return response.statusCode()
                + (AbstractHttpTest.isReplay(response) ? " replayed" : "")
                + (RUNS.get() > before ? " ran" : "");
    }

    private static void assertComparedByValue(RunningServer server, String method, String note, int sentAgain)
            throws Exception {
        SoftAssertions softly = new SoftAssertions();
        for (List<Spelling> spellings : sameValues(note)) {
            for (Spelling first : spellings) {
                String key = UUID.randomUUID().toString();
                assertThat(send(server, method, key, first.write().apply(1, 2))).isEqualTo("200 ran");
                for (Spelling retry : spellings) {
                    softly.assertThat(List.of(
                                    send(server, method, key, retry.write().apply(sentAgain, 2)),
                                    send(server, method, key, retry.write().apply(1, 3))))
                            .as("%s, then %s", first.name(), retry.name())
                            .containsExactly("200 replayed", "422");
                }
            }
        }
        softly.assertAll();
    }

    private static Map<String, String> settings(String store, RedisProcess redis) {
        return switch (store) {
            case "database" -> Map.of("idempotent.store", "auto", "idempotent.datasource", "default");
            // Every server of these tests has the bean Charges, whose RECONCILE needs a database.
            case "redis" ->
                Map.of(
                        "idempotent.store",
                        "auto",
                        "idempotent.redis.address",
                        redis.address(),
                        DoubtDesk.Charges.class.getName() + "/charge/Idempotent/recovery",
                        "RETRY");
            default -> RunningServer.tieredSettings(redis);
        };
    }

    @Test
    void retryInAnotherSpelling_isReplayed_andAnotherValueIsRejected() throws Exception {
        try (RunningServer server = RunningServer.of(Imports.class, TestLogin.class)) {
            assertComparedByValue(server, "whole", LARGE, 1);
            assertComparedByValue(server, "stamped", HUGE, 2);
        }
    }

    @Tag("smoke")
    @ParameterizedTest
    @ValueSource(strings = {"database", "redis", "both"})
    void otherStores_compareByValueToo(String store) throws Exception {
        try (RedisProcess redis = RedisProcess.started();
                RunningServer server = RunningServer.with(settings(store, redis), Imports.class, TestLogin.class)) {
            assertComparedByValue(server, "whole", LARGE, 1);
        }
    }

    /** {@link ChangedComparisonTest} has the same case for a database. */
    @Tag("smoke")
    @Test
    void recordInRedisFromBeforeAChangedComparison_isComparedByValue() throws Exception {
        Spelling first = json("large", order(LARGE));
        Spelling retry = json("large and reordered", reordered(LARGE));
        try (RedisProcess redis = RedisProcess.started()) {
            try (RunningServer server = RunningServer.with(settings("redis", redis), Imports.class, TestLogin.class)) {
                assertThat(send(server, "whole", "one", first.write().apply(1, 2)))
                        .isEqualTo("200 ran");
            }
            try (RunningServer server =
                    RunningServer.with(settings("redis", redis), LaterImports.class, TestLogin.class)) {
                assertThat(send(server, "whole", "one", retry.write().apply(1, 2)))
                        .isEqualTo("200 replayed");
                assertThat(send(server, "whole", "one", retry.write().apply(1, 3)))
                        .isEqualTo("422");
            }
        }
    }
}
