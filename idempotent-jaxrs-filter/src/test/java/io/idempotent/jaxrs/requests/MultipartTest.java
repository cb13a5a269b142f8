// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.requests;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;

import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.Readers;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.jaxrs.internal.request.KeyHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Multipart bodies that the runtime's own provider takes apart, behind the filter as without it. */
class MultipartTest {
    private static RunningServer server;

    /** As a filter that unpacks or cleans bodies, with the priority that filters have by default. */
    public static class Shortening implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) throws IOException {
            if (request.getUriInfo().getQueryParameters().containsKey("shortened")) {
                String body = new String(request.getEntityStream().readAllBytes(), StandardCharsets.ISO_8859_1);
                request.setEntityStream(
                        new ByteArrayInputStream(body.replace("hello", "hi").getBytes(StandardCharsets.ISO_8859_1)));
            }
        }
    }

    @BeforeAll
    static void start() throws Exception {
        server = RunningServer.of(PartReaders.Free.class, PartReaders.Guarded.class, Shortening.class, TestLogin.class);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static HttpResponse<byte[]> sent(String path, byte[] body) throws Exception {
        return server.send(server.request(path)
                .header(TestLogin.HEADER, "ann")
                .header(KeyHeader.NAME, path)
                .header("Content-Type", "multipart/form-data;boundary=border")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body)));
    }

    @Test
    void whatAFilterMadeOfTheBody_reachesTheMethod() throws Exception {
        HttpResponse<byte[]> free = sent("free-parts/all?shortened", Readers.multipart());
        HttpResponse<byte[]> guarded = sent("guarded-parts/all?shortened", Readers.multipart());

        assertThat(AbstractHttpTest.text(free)).contains(" 2 ").doesNotContain(" 5 ");
        AbstractHttpTest.assertSame(free, guarded);
        AbstractHttpTest.assertSame(guarded, sent("guarded-parts/all?shortened", Readers.multipart()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"all", "named"})
    void parts_areReadAsWithoutAFilter(String path) throws Exception {
        byte[] body = Readers.multipart();
        HttpResponse<byte[]> free = sent("free-parts/" + path, body);
        HttpResponse<byte[]> guarded = sent("guarded-parts/" + path, body);
        HttpResponse<byte[]> again = sent("guarded-parts/" + path, body);

        assertThat(free.statusCode()).isEqualTo(200);
        assertThat(AbstractHttpTest.text(free))
                .contains("note - text/plain", " 5 ")
                .contains("scan a.bin application/octet-stream 120000 ");
        AbstractHttpTest.assertSame(free, guarded);
        assertThat(AbstractHttpTest.isReplay(guarded)).isFalse();
        AbstractHttpTest.assertSame(guarded, again);
        assertThat(AbstractHttpTest.isReplay(again)).isTrue();
    }
}
