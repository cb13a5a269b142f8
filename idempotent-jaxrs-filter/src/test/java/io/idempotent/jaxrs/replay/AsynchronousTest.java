// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import java.net.http.HttpResponse;

import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Responses that come from other threads, and resources without interceptors. */
class AsynchronousTest extends AbstractHttpTest {
    private static final String NO_BEAN =
            "Operation 'io.idempotent.jaxrs.fixtures.UnscopedResource#durable': IDEMPOTENT-139"
                    + " io.idempotent.jaxrs.fixtures.UnscopedResource#durable(String): the operation is durable, but the resource is not a CDI"
                    + " bean; give its class a scope, or make the operation VOLATILE if a retry after a crash may"
                    + " repeat its writes";

    @ParameterizedTest
    @ValueSource(strings = {"later/suspended", "later/stage", "later/stream", "alone"})
    void response_isReplayed(String path) throws Exception {
        HttpResponse<byte[]> first = send(post(ann(path, "a-1"), "text/plain", "x"));
        HttpResponse<byte[]> second = afterwards(() -> send(post(ann(path, "a-1"), "text/plain", "x")));

        assertThat(first.statusCode()).isEqualTo(201);
        assertThat(isReplay(first)).isFalse();
        assertSame(first, second);
        assertThat(isReplay(second)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"later/suspended", "later/stage", "later/stream", "alone"})
    void failure_releasesTheKey(String path) throws Exception {
        HttpResponse<byte[]> first = send(post(ann(path, "a-2"), "text/plain", "fail"));
        HttpResponse<byte[]> second = afterwards(() -> send(post(ann(path, "a-2"), "text/plain", "fail")));

        assertThat(first.statusCode()).isEqualTo(503);
        assertThat(second.statusCode()).isEqualTo(503);
        assertThat(isReplay(second)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"later/suspended", "later/stage"})
    void exception_releasesTheKey(String path) throws Exception {
        HttpResponse<byte[]> first = send(post(ann(path, "a-4"), "text/plain", "throw"));
        HttpResponse<byte[]> second = afterwards(() -> send(post(ann(path, "a-4"), "text/plain", "throw")));

        assertThat(first.statusCode()).isEqualTo(422);
        assertThat(second.statusCode()).isEqualTo(422);
        assertThat(isReplay(second)).isFalse();
    }

    /** Jersey responds with 200, or with 204 if the work is done before the method returns. */
    @Test
    void stageOfNothing_isReplayed() throws Exception {
        HttpResponse<byte[]> first = send(post(ann("later/nothing", "a-5"), "text/plain", "x"));
        HttpResponse<byte[]> second = afterwards(() -> send(post(ann("later/nothing", "a-5"), "text/plain", "x")));

        assertThat(first.statusCode()).isIn(200, 204);
        assertThat(first.body()).isEmpty();
        assertSame(first, second);
        assertThat(isReplay(second)).isTrue();
    }

    /** RESTEasy makes a bean of it, Jersey does not; unguarded it is nowhere. */
    @Test
    void durableResourceWithoutScope_isInterceptedOrRejected() throws Exception {
        try (LogBook log = LogBook.open()) {
            HttpResponse<byte[]> first = send(post(ann("alone/durable", "a-3"), "text/plain", "x"));
            HttpResponse<byte[]> second = send(post(ann("alone/durable", "a-3"), "text/plain", "x"));

            if (first.statusCode() == 201) {
                assertSame(first, second);
                assertThat(isReplay(second)).isTrue();
                assertThat(log.messages()).isEmpty();
            } else {
                assertThat(problem(first)).isEqualTo("invalid-operation");
                assertThat(second.statusCode()).isEqualTo(500);
                assertThat(log.messages()).containsExactly(NO_BEAN, NO_BEAN);
            }
        }
    }
}
