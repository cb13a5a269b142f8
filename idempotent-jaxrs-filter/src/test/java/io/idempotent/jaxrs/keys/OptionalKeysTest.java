// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.keys;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;

import io.idempotent.IdempotencyEvent;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.StatusResource;
import io.idempotent.jaxrs.fixtures.TestLogin;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** An endpoint that adopts the library before all of its clients send keys. */
class OptionalKeysTest extends AbstractHttpTest {

    /** Counts the clients that are missing. */
    @ApplicationScoped
    static class Unguarded {
        static final List<String> OPERATIONS = new CopyOnWriteArrayList<>();

        void on(@Observes IdempotencyEvent event) {
            if (event.outcome() == IdempotencyEvent.Outcome.UNGUARDED) {
                OPERATIONS.add(event.operation());
            }
        }
    }

    private static HttpRequest.Builder withoutKey() {
        return server.request("counting/optional").header(TestLogin.HEADER, "ann");
    }

    @Test
    void requestWithoutKey_runsAsWithoutTheLibrary_andFiresAnEvent() throws Exception {
        Unguarded.OPERATIONS.clear();
        HttpResponse<byte[]> first = send(post(withoutKey(), "text/plain", "x"));
        HttpResponse<byte[]> second = send(post(withoutKey(), "text/plain", "x"));
        // Nobody without a login either: such a request has no key that could belong to somebody.
        HttpResponse<byte[]> stranger = send(post(server.request("counting/optional"), "text/plain", "x"));

        assertThat(List.of(first.statusCode(), second.statusCode(), stranger.statusCode()))
                .containsOnly(200);
        assertThat(text(second)).isNotEqualTo(text(first));
        assertThat(isReplay(second)).isFalse();
        assertThat(Unguarded.OPERATIONS).containsExactly("counting-optional", "counting-optional", "counting-optional");
    }

    @Test
    void requestWithKey_runsOnce_andAnEmptyKeyIsNone() throws Exception {
        HttpResponse<byte[]> first = send(post(ann("counting/optional", "optional"), "text/plain", "x"));

        assertSame(first, send(post(ann("counting/optional", "optional"), "text/plain", "x")));
        assertThat(problem(send(post(ann("counting/optional", ""), "text/plain", "x"))))
                .isEqualTo("key-missing");
    }

    /** No limit of ours either. */
    @Test
    void longBodyWithoutKey_isReadWhole() throws Exception {
        String part = "--border\r\nContent-Disposition: form-data; name=\"scan\"\r\n\r\n" + "x".repeat(11 << 20)
                + "\r\n--border--\r\n";
        for (String type : List.of("text/plain", "multipart/form-data;boundary=border")) {
            HttpResponse<byte[]> answer = send(post(withoutKey(), type, part));

            assertThat(text(answer)).endsWith(" " + part.getBytes(StandardCharsets.US_ASCII).length);
        }
    }

    @Test
    void javaCall_runsWithoutDeduplication_andFiresAnEvent() {
        Unguarded.OPERATIONS.clear();
        StatusResource bean = server.bean(StatusResource.class);

        String first = bean.optional("x");

        assertThat(bean.optional("x")).isNotEqualTo(first);
        assertThat(Unguarded.OPERATIONS).containsExactly("counting-optional", "counting-optional");
    }

    @Test
    void javaCallsWithinARequest_doNotTakeItsKey() throws Exception {
        long before = effects("counting");

        HttpResponse<byte[]> first = send(post(ann("counting/optional-caller", "java"), "text/plain", "x"));

        assertThat(first.statusCode()).isEqualTo(200);
        assertSame(first, send(post(ann("counting/optional-caller", "java"), "text/plain", "x")));
        assertThat(effects("counting")).isEqualTo(before + 2);
    }
}
