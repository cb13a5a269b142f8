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
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;

import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.Readers;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Which requests with one key are one request: an honest client may write the same thing in another way. */
class SameRequestTest {
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String BLANKS = " ".repeat(70_000);

    private static RunningServer server;

    @BeforeAll
    static void start() throws Exception {
        server = RunningServer.of(Readers.Guarded.class, TestLogin.class);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** What a client sends. */
    @SuppressWarnings("ArrayRecordComponent") // bytes as they go over the wire, compared by nothing
    record Sent(String type, String encoding, byte[] body) {
        @Override
        public String toString() {
            return type + " " + encoding + " "
                    + new String(body, 0, Math.min(60, body.length), StandardCharsets.ISO_8859_1);
        }
    }

    private static Sent sent(String type, String body, Charset charset) {
        return new Sent(type, "", body.getBytes(charset));
    }

    private static Sent sent(String type, String body) {
        return sent(type, body, StandardCharsets.UTF_8);
    }

    private static Sent json(String body) {
        return sent("application/json", body);
    }

    private static Sent form(String body) {
        return sent(FORM, body);
    }

    private static Sent multipart(String boundary, String... parts) {
        StringBuilder body = new StringBuilder();
        for (String part : parts) {
            body.append("--").append(boundary).append("\r\nContent-Disposition: form-data; name=\"f\"\r\n\r\n");
            body.append(part).append("\r\n");
        }
        return sent("multipart/form-data;boundary=" + boundary, body + "--" + boundary + "--\r\n");
    }

    private static Sent gzip(String type, String body, int time) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(body.getBytes(StandardCharsets.UTF_8));
        } catch (IOException never) {
            throw new IllegalStateException(never);
        }
        byte[] bytes = packed.toByteArray();
        bytes[4] = (byte) time; // As RFC 1952 has it.
        return new Sent(type, "gzip", bytes);
    }

    private static Sent deflated(String type, String body) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(packed)) {
            out.write(body.getBytes(StandardCharsets.UTF_8));
        }
        return new Sent(type, "deflate", packed.toByteArray());
    }

    /** Each line is one request. */
    static Stream<List<Sent>> same() throws IOException {
        return Stream.of(
                List.of(
                        json("{\"a\":1,\"b\":\"\u00e9\"}"),
                        json("{ \"b\" : \"\\u00e9\", \"a\" : 1.0 }"),
                        sent("Application/JSON; charset=\"utf-8\"", "{\"a\":1e0,\"b\":\"\u00e9\"}"),
                        sent(
                                "application/json;charset=ISO-8859-1",
                                "{\"a\":1,\"b\":\"\u00e9\"}",
                                StandardCharsets.ISO_8859_1),
                        gzip("application/json", "{\"b\":\"\u00e9\",\"a\":1}", 7)),
                List.of(json("1e999999999"), json("10E999999998")),
                List.of(
                        form("name=caf%C3%A9&amount=1&amount=2"),
                        form("amount=1&name=caf%c3%a9&amount=2"),
                        sent(FORM + ";charset=UTF-8", "amount=%31&amount=2&&name=caf%C3%A9")),
                List.of(
                        multipart("one", "x", "y"),
                        multipart("another", "x", "y"),
                        multipart("\"one\"".replace("\"", ""), "x", "y")),
                List.of(
                        sent("text/plain", "x"),
                        sent("text/plain;charset=utf-8", "x"),
                        gzip("text/plain", "x", 1),
                        gzip("text/plain", "x", 2),
                        deflated("text/plain", "x")));
    }

    /** No two of a line are one request. */
    static Stream<List<Sent>> different() {
        return Stream.of(
                List.of(
                        json("{\"a\":1}"),
                        json("{\"a\":2}"),
                        json("{\"a\":\"1\"}"),
                        json("{\"a\":1,\"a\":1}"),
                        json("{\"a\":1,\"a\":2}"),
                        json("{\"a\":3}" + BLANKS),
                        json("{\"a\":4}" + BLANKS),
                        json("{\"a\":1,\"a\":2}" + BLANKS),
                        json("{\"a\":2,\"a\":1}" + BLANKS),
                        sent("text/plain", "{\"a\":1}"),
                        json("no json"),
                        json("no  json")),
                List.of(
                        form("a=1&a=2"),
                        form("a=2&a=1"),
                        form("a=1"),
                        form("a=%FE"),
                        form("a=%FF"),
                        form("a=%"),
                        form("a=1&b=")),
                List.of(
                        multipart("one", "x", "y"),
                        multipart("one", "xy"),
                        multipart("one", "y", "x"),
                        multipart("one", "x\r\n--on", "y"),
                        multipart("one", "x", "y", "")),
                List.of(
                        sent("text/plain", "x"),
                        sent("text/plain", "y"),
                        sent("text/plain;charset=ISO-8859-1", "x"),
                        sent("application/octet-stream", "x"),
                        sent("application/vnd.shop;v=1", "x"),
                        sent("application/vnd.shop;v=2", "x")));
    }

    private static HttpResponse<byte[]> post(String key, Sent request) throws Exception {
        return post("guarded/bytes", key, request);
    }

    private static HttpResponse<byte[]> post(String path, String key, Sent request) throws Exception {
        HttpRequest.Builder builder = server.request(path)
                .header(TestLogin.HEADER, "ann")
                .header("Idempotency-Key", key)
                .header("Content-Type", request.type());
        return server.send(
                (request.encoding().isEmpty() ? builder : builder.header("Content-Encoding", request.encoding()))
                        .POST(HttpRequest.BodyPublishers.ofByteArray(request.body())));
    }

    @ParameterizedTest
    @MethodSource("same")
    void otherSpelling_isTheSameRequest(List<Sent> requests) throws Exception {
        String key = "same" + requests.hashCode();
        HttpResponse<byte[]> first = post(key, requests.get(0));
        assertThat(AbstractHttpTest.isReplay(first)).isFalse();
        for (Sent request : requests) {
            assertThat(AbstractHttpTest.isReplay(post(key, request)))
                    .as(request.toString())
                    .isTrue();
        }
    }

    /** The first is sent, then the second. */
    @ParameterizedTest
    @CsvSource({
        "?a=1&b=2,    ?b=2&a=1,       200",
        "?a=%C3%A9+x, ?a=%c3%a9%20x,  200",
        "?a=1&a=2,    ?a=2&a=1,       422",
        "?a=1&b=2,    ?a=1%26b=2,     422",
        "?a=%FE,      ?a=%FF,         422",
        "?a=1,        '',             422"
    })
    void query_countsByItsParameters(String one, String other, int status) throws Exception {
        String key = "query" + one.hashCode();
        assertThat(post("guarded/bytes" + one, key, json("{}")).statusCode()).isEqualTo(200);
        assertThat(post("guarded/bytes" + other, key, json("{}")).statusCode()).isEqualTo(status);
    }

    @Test
    void path_countsByItsSegmentsAndTheirParameters() throws Exception {
        assertThat(post("guarded/called/a:b%20c", "path", json("{}")).statusCode())
                .isEqualTo(200);
        assertThat(AbstractHttpTest.isReplay(post("guarded/called/%61%3ab%20c", "path", json("{}"))))
                .isTrue();
        assertThat(post("guarded/called/a:b+c", "path", json("{}")).statusCode())
                .isEqualTo(422);
    }

    @ParameterizedTest
    @MethodSource("different")
    void otherContent_isAnotherRequest(List<Sent> requests) throws Exception {
        for (Sent first : requests) {
            String key = "different" + requests.indexOf(first) + requests.hashCode();
            assertThat(post(key, first).statusCode()).isEqualTo(200);
            for (Sent other : requests) {
                assertThat(post(key, other).statusCode())
                        .as(first + " and then " + other)
                        .isEqualTo(requests.indexOf(other) == requests.indexOf(first) ? 200 : 422);
            }
        }
    }
}
