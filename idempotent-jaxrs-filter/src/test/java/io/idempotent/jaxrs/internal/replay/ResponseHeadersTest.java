// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class ResponseHeadersTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Location",
                "ETag",
                "Link",
                "Content-Disposition",
                "Content-Encoding",
                "Content-Security-Policy",
                "X-Content-Type-Options",
                "Cache-Control",
                "Retry-After",
                "X-Order"
            })
    void headerOfTheResponse_isStored(String name) {
        assertThat(ResponseHeaders.isStored(name)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Set-Cookie",
                "Set-Cookie2",
                "Authorization",
                "WWW-Authenticate",
                "Proxy-Authenticate",
                "Proxy-Whatever",
                "Date",
                "Age",
                "Connection",
                "Keep-Alive",
                "TE",
                "Trailer",
                "Transfer-Encoding",
                "Upgrade",
                "Content-Length",
                "Access-Control-Allow-Origin",
                "RateLimit",
                "RateLimit-Policy",
                "X-RateLimit-Remaining",
                "X-Rate-Limit-Limit",
                "traceparent",
                "tracestate",
                "X-B3-TraceId",
                "X-Request-Id",
                "X-Correlation-Id",
                "X-Access-Token",
                "X-Refresh-Token",
                "X-Session-Id",
                "X-Api-Key",
                "X-CSRFToken",
                "Idempotent-Replayed"
            })
    void headerOfOneCallerOrMoment_isNeverStored(String name) {
        assertThat(ResponseHeaders.isStored(name)).isFalse();
    }

    /** RESTEasy sends it as it is, and browsers read it like that. */
    @Test
    void urlWithIllegalCharacters_isStoredEncoded() {
        assertThat(ResponseHeaders.storable(Map.of("Location", List.of("/orders/a b?c=%20|d"), "Link", List.of("a b"))))
                .containsExactlyInAnyOrder(
                        new StoredResponse.Header("Location", "/orders/a%20b?c=%20%7Cd"),
                        new StoredResponse.Header("Link", "a b"));
    }

    @Test
    void headerOfAFilter_staysInAReplay_onlyWithTheValueThatWasSent() {
        String hashes = ResponseHeaders.hashes(
                Map.of("X-Cost", List.of("0"), "X-Office", List.of("north"), "Vary", List.of("Accept")));
        Map<String, List<Object>> headers =
                new HashMap<>(Map.of("x-cost", List.of("60"), "X-Office", List.of("north"), "Vary", List.of("Origin")));

        ResponseHeaders.removeChanged(headers, hashes);

        assertThat(headers).containsOnlyKeys("X-Office", "Vary");
        assertThat(hashes).doesNotContain("north");
    }

    @Test
    void replay_losesTheHeadersThatWereNotSent_exceptThoseOfEachResponse() {
        Map<String, List<Object>> headers = new HashMap<>();
        List.of("X-Cost-Center", "X-Cost", "Set-Cookie", "Content-Encoding")
                .forEach(name -> headers.put(name, List.of("1")));

        ResponseHeaders.retain(headers, "etag,x-cost-center");

        assertThat(headers).containsOnlyKeys("X-Cost-Center", "Set-Cookie", "Content-Encoding");
    }

    @Test
    void credentials_neverReachTheStore() {
        Map<String, List<String>> headers = new HashMap<>();
        List.of(
                        "Set-Cookie",
                        "Cookie",
                        "Authentication-Info",
                        "CSRF-Token",
                        "X-CSRF-Token",
                        "X-XSRF-Token",
                        "X-Auth-Token",
                        "X-Session-Token")
                .forEach(name -> headers.put(name, List.of("secret")));

        assertThat(ResponseHeaders.storable(headers)).isEmpty();
    }
}
