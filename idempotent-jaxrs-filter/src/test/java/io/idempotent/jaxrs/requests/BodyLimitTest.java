// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.requests;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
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

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Bodies that would exhaust the heap, the disk or the stack. */
class BodyLimitTest {
    private static final int LIMIT = 10_000;
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String MULTIPART = "multipart/form-data;boundary=b";

    private static RunningServer server;

    @BeforeAll
    static void start() throws Exception {
        server = RunningServer.with(
                Map.of("idempotent.http.max-request-body", String.valueOf(LIMIT)),
                RunningServer.isOnJersey()
                        ? new Class<?>[] {Readers.Guarded.class, PartReaders.Guarded.class, TestLogin.class}
                        : new Class<?>[] {
                            Readers.Guarded.class,
                            PartReaders.Guarded.class,
                            ServletFormTest.Forms.class,
                            TestLogin.class
                        });
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String statusLine(String path, String type, String chunk, boolean ends) throws IOException {
        assumeTrue(!path.startsWith("forms/") || ServletFormTest.hasServlets(), "Grizzly has no servlets");
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(("POST /" + path + " HTTP/1.1\r\nHost: x\r\n" + TestLogin.HEADER
                                    + ": ann\r\nIdempotency-Key: "
                                    + UUID.randomUUID() + "\r\nContent-Type: " + type
                                    + "\r\nTransfer-Encoding: chunked\r\n\r\n" + Integer.toHexString(chunk.length())
                                    + "\r\n" + chunk + (ends ? "\r\n0\r\n\r\n" : "\r\n"))
                            .getBytes(StandardCharsets.US_ASCII));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                    .readLine();
        }
    }

    /** The body never ends, so a server that reads it whole does not respond. */
    @ParameterizedTest
    @CsvSource({
        "guarded/form," + FORM,
        "guarded/map," + FORM,
        "forms/servlet," + FORM,
        "guarded-parts/all," + MULTIPART,
        "guarded-parts/named," + MULTIPART,
        "forms/parts," + MULTIPART
    })
    void chunkedBodyAboveTheLimit_isRejectedBeforeItEnds(String path, String type) throws IOException {
        String start = type.equals(FORM) ? "name=" : "--b\r\nContent-Disposition: form-data; name=\"note\"\r\n\r\n";

        assertThat(statusLine(path, type, start + "x".repeat(LIMIT + 2_000), false))
                .startsWith("HTTP/1.1 413");
    }

    @ParameterizedTest
    @CsvSource({"guarded/form", "forms/servlet"})
    void chunkedFormAtTheLimit_runs(String path) throws IOException {
        assertThat(statusLine(path, FORM, "amount=1&name=" + "x".repeat(LIMIT - 14), true))
                .startsWith("HTTP/1.1 200");
    }

    private static HttpResponse<byte[]> gzip(int emptyMembers) throws Exception {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (int i = 0; i < emptyMembers; i++) {
            new GZIPOutputStream(body).close();
        }
        return server.send(server.request("guarded/bytes")
                .headers(TestLogin.HEADER, "ann", "Idempotency-Key", "gzip")
                .headers("Content-Type", "text/plain", "Content-Encoding", "gzip")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray())));
    }

    @Test
    void manyEmptyGzipMembers_areRejectedWithoutUsingTheKey() throws Exception {
        HttpResponse<byte[]> rejected = gzip(400);

        assertThat(rejected.statusCode()).isEqualTo(400);
        assertThat(AbstractHttpTest.text(rejected)).contains("\"code\":\"bad-request\"", "gzip members");
        assertThat(gzip(3).statusCode()).isEqualTo(200);
    }
}
