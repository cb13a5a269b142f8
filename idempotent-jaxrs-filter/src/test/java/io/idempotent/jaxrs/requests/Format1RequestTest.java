// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.requests;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.internal.protocol.store.KeyText;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.Database;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Retries of format 1 records whose bodies the golden records do not cover: large, parsed by the container, or decoded. */
class Format1RequestTest {
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final AtomicInteger RUNS = new AtomicInteger();

    /** Status 200, text/plain, no headers, the body "old". */
    private static final byte[] RESPONSE = HexFormat.of()
            .parseHex("0105" + "01" + "00c8" + "01000a746578742f706c61696e" + "0000" + "01000000036f6c64");

    private static RedisProcess redis;
    private static RunningServer server;

    @BeforeAll
    static void start() throws Exception {
        redis = RedisProcess.started();
        server = RunningServer.with(
                Map.of(
                        "idempotent.store",
                        "auto",
                        "idempotent.datasource",
                        "default",
                        "idempotent.redis.address",
                        redis.address()),
                Payments.class,
                Decoder.class,
                TestLogin.class);
    }

    @AfterAll
    static void stop() {
        server.close();
        redis.close();
    }

    @Path("format1")
    @ApplicationScoped
    @Produces("text/plain")
    public static class Payments {
        @POST
        @Path("body")
        @Transactional
        @Idempotent(name = "format1.body", type = KeyType.HEADER)
        public String body(String body) {
            return "run " + RUNS.incrementAndGet();
        }

        @POST
        @Path("form")
        @Transactional
        @Idempotent(name = "format1.form", type = KeyType.HEADER)
        public String form(@FormParam("to") String to) {
            return "run " + RUNS.incrementAndGet();
        }
    }

    /** Format 1 hashed the body before such a filter; today's fingerprint is computed after it. */
    public static class Decoder implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) throws IOException {
            if (request.getMediaType().getSubtype().equals("base64")) {
                request.setEntityStream(new ByteArrayInputStream(
                        Base64.getDecoder().decode(request.getEntityStream().readAllBytes())));
            }
        }
    }

    private record Payment(String key, String path, String type) {
        HttpResponse<byte[]> send(String body) throws Exception {
            HttpRequest.Builder request =
                    server.request(path).header(TestLogin.HEADER, "ann").header("Idempotency-Key", key);
            return server.send(AbstractHttpTest.post(request, type, body));
        }

        /** Leaves the record that the first release wrote for a body. */
        void storeInFormat1(String body) throws Exception {
            assertThat(send(body).statusCode()).isEqualTo(200);
            ByteArrayOutputStream hashed = new ByteArrayOutputStream();
            DataOutputStream out = new DataOutputStream(hashed);
            for (String part : List.of("idempotent/request/1", "", "POST", path, "", type + "{}")) {
                out.writeInt(part.length());
                out.writeBytes(part);
            }
            out.write(body.getBytes(StandardCharsets.UTF_8));
            byte[] fingerprint =
                    Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(hashed.toByteArray()), 16);
            server.bean(Database.class)
                    .execute(
                            "UPDATE idempotency_reservation SET fingerprint = ?, result = ?, recovery = 'A' WHERE key_text = ?",
                            fingerprint,
                            RESPONSE,
                            KeyText.hashed(key));
            redis.command("FLUSHALL");
            RUNS.set(0);
        }
    }

    private static void assertConflict(HttpResponse<byte[]> response) {
        assertThat(response.statusCode()).isEqualTo(409);
        assertThat(AbstractHttpTest.text(response)).contains("answer-gone");
    }

    @Test
    void bodyOnDisk_isCompared() throws Exception {
        Payment payment = new Payment("large", "format1/body", "text/plain");
        String body = "x".repeat(100_000);
        payment.storeInFormat1(body);

        assertThat(AbstractHttpTest.text(payment.send(body))).isEqualTo("old");
        assertThat(payment.send(body + "y").statusCode()).isEqualTo(422);
        assertThat(AbstractHttpTest.text(payment.send(body))).isEqualTo("old");
        assertThat(RUNS).hasValue(0);
    }

    @Test
    void bodyThatAFilterDecoded_cannotBeCompared() throws Exception {
        Payment payment = new Payment("decoded", "format1/body", "text/base64");
        payment.storeInFormat1("cGF5");

        assertConflict(payment.send("cGF5"));
        assertConflict(payment.send("b3RoZXI="));
        assertThat(RUNS).hasValue(0);
    }

    @Test
    void formThatTheContainerParsed_isReplayedOnlyIfItsBytesCanBeRebuilt() throws Exception {
        Payment small = new Payment("small", "format1/form", FORM);
        Payment large = new Payment("many-fields", "format1/form", FORM);
        String manyFields = "to=bob&a=1&b=2&c=3&d=4&e=5&f=6";
        small.storeInFormat1("to=bob&item=2&amount=5&item=1");
        large.storeInFormat1(manyFields);

        assertThat(AbstractHttpTest.text(small.send("to=bob&item=2&amount=5&item=1")))
                .isEqualTo("old");
        HttpResponse<byte[]> otherItems = small.send("to=bob&item=1&amount=5&item=2");
        if (RunningServer.isOnJersey()) {
            assertThat(otherItems.statusCode()).isEqualTo(422);
            assertThat(AbstractHttpTest.text(large.send(manyFields))).isEqualTo("old");
        } else {
            assertConflict(otherItems);
            assertConflict(large.send(manyFields));
        }
        assertThat(RUNS).hasValue(0);
    }
}
