// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.problems;

import java.io.ByteArrayOutputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.zip.GZIPOutputStream;

import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The application's own error format, by {@code Charges.Errors}. */
class RejectionRendererTest extends AbstractHttpTest {
    private static final String FORM = "application/x-www-form-urlencoded";

    private static HttpResponse<byte[]> rejected(String operation) throws Exception {
        return send(server.request("rendered/" + operation).POST(HttpRequest.BodyPublishers.noBody()));
    }

    @Test
    void ownBody_keepsStatusAndRetryAfter() throws Exception {
        HttpResponse<byte[]> response = rejected("renderer-echoes");

        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.headers().allValues("Retry-After")).containsExactly("3");
        assertThat(response.headers().allValues("Content-Type"))
                .singleElement()
                .asString()
                .startsWith("text/plain");
        assertThat(text(response)).contains("code=unavailable", "status=503", "retryAfter=Optional[PT3S]");
    }

    @Test
    void rejectionOfTheFilter_keepsItsChallenge() throws Exception {
        HttpResponse<byte[]> response =
                send(post(server.request("v1/charges").header("Idempotency-Key", "k"), FORM, "amount=1"));

        assertThat(response.statusCode()).isEqualTo(401);
        assertThat(response.headers().firstValue("WWW-Authenticate")).isPresent();
        assertThat(text(response)).startsWith("{\"error\":").contains("\"anonymous\"");
    }

    @Test
    void malformedBody_isRenderedToo() throws Exception {
        ByteArrayOutputStream emptyMembers = new ByteArrayOutputStream();
        for (int i = 0; i < 200; i++) {
            new GZIPOutputStream(emptyMembers).close();
        }
        HttpResponse<byte[]> response = send(ann("v1/charges", "gzip")
                .header("Content-Type", "application/json")
                .header("Content-Encoding", "gzip")
                .POST(HttpRequest.BodyPublishers.ofByteArray(emptyMembers.toByteArray())));

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(text(response)).startsWith("{\"error\":").contains("\"bad-request\"");
    }

    @ParameterizedTest
    @CsvSource({"renderer-succeeds, status below 400", "renderer-throws, broken"})
    void faultyRenderer_isLogged_andTheClientStillRetries(String operation, String cause) throws Exception {
        try (LogBook log = LogBook.open()) {
            HttpResponse<byte[]> response = rejected(operation);

            assertThat(response.statusCode()).isEqualTo(503);
            assertThat(problem(response)).isEqualTo("unavailable");
            assertThat(log.messages()).anyMatch(line -> line.contains("IDEMPOTENT-185") && line.contains(cause));
        }
    }
}
