// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.io.StringReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;

import jakarta.json.Json;

import io.idempotent.it.server.Http;

import static io.idempotent.it.matrix.ServerSuite.assertProblem;
import static io.idempotent.it.matrix.ServerSuite.assertSameResponse;
import static io.idempotent.it.matrix.ServerSuite.fresh;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

/** Checks the HTTP settings from a config source that Quarkus reads only at run time. */
final class RunTimeSettings {
    static final String SETTINGS = """
            idempotent.http.allow-anonymous=true
            idempotent.http.key-header=X-Key
            idempotent.max-result=2000
            idempotent.http.max-request-body=100
            idempotent.http.problem-base=https://shop.example/idempotent/problems/
            idempotent.http.operators-role=tester
            idempotent.http.repeatable-providers=net.gateway.Redactions.Blanking
            idempotent.http.token.keys=vault:AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=
            idempotent.http.token.per-minute=1
            """;

    private RunTimeSettings() {}

    static void assertApplied(Http http, String log) {
        assertAll(
                () -> assertKeyHeader(http),
                () -> assertLimits(http),
                () -> assertTokens(http),
                () -> assertAnonymousCallersDiffer(http),
                () -> assertThat(http.get("idempotent/console")).contains("<html"),
                () -> assertThat(Json.createReader(new StringReader(http.get("/q/openapi?format=JSON")))
                                .readObject()
                                .getJsonObject("paths")
                                .getJsonObject("/api/settings/large")
                                .toString())
                        .contains("X-Key")
                        .doesNotContain("Idempotency-Key"),
                () -> assertThat(log)
                        .containsPattern("Mask.* is not declared repeatable")
                        .doesNotContainPattern("Redactions.Blanking is not declared"));
    }

    private static void assertKeyHeader(Http http) {
        Map<String, String> key = quoted(fresh());
        assertSameResponse(http.call("settings/optional", key), http.call("settings/optional", key), 200);

        HttpResponse<byte[]> withoutKey = http.call("settings/large", Map.of("Idempotency-Key", fresh()));
        assertThat(withoutKey.statusCode()).isEqualTo(400);
        assertThat(Http.text(withoutKey)).contains("https://shop.example/");
    }

    private static void assertLimits(Http http) throws Exception {
        Map<String, String> key = quoted(fresh());
        assertThat(http.call("settings/large", key).statusCode()).isEqualTo(200);
        assertProblem(http.call("settings/large", key), 409, "answer-gone");

        HttpRequest large = HttpRequest.newBuilder(http.address("request/header/NORMAL"))
                .version(HttpClient.Version.HTTP_1_1)
                .headers("X-Key", '"' + fresh() + '"', "Content-Type", "text/plain")
                .POST(HttpRequest.BodyPublishers.ofString("x".repeat(101)))
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(large, HttpResponse.BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(413);
    }

    private static void assertTokens(Http http) {
        String token = http.token();
        assertThat(http.call("idempotent/token").statusCode()).isEqualTo(429);
        assertThat(Base64.getUrlDecoder().decode(token))
                .asString(StandardCharsets.ISO_8859_1)
                .as("the id of the signing key")
                .contains("vault");
        assertSameResponse(http.call("settings/token", quoted(token)), http.call("settings/token", quoted(token)), 200);
    }

    /** Anonymous callers are told apart by the headers that they sent, even if a filter removes one. */
    private static void assertAnonymousCallersDiffer(Http http) {
        String path = "settings/masked/" + fresh();
        Map<String, String> partner = Map.of("X-Stranger", "1", "X-Partner", "1");
        HttpResponse<byte[]> first = http.call(path, partner);

        assertThat(Http.text(first)).startsWith("secret ");
        assertSameResponse(first, http.call(path, partner), 200);
        assertThat(Http.text(http.call(path, Map.of("X-Stranger", "1")))).doesNotContain("secret ");
    }

    private static Map<String, String> quoted(String key) {
        return Map.of("X-Key", '"' + key + '"');
    }
}
