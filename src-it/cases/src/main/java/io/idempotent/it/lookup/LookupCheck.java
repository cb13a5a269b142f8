// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.lookup;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import io.idempotent.testing.Eventually;
import io.idempotent.testing.RedisProcess;

import static org.assertj.core.api.Assertions.assertThat;

/** Makes the library use each bean of a running {@link LookupApplication}, and checks which beans it has called. */
public final class LookupCheck {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI server;
    private final Selection selection;

    public LookupCheck(URI server, Selection selection) {
        this.server = server;
        this.selection = selection;
    }

    /** Returns the settings with which the application must start. */
    public static Map<String, String> settings(RedisProcess redis) {
        return Map.of(
                "idempotent.store",
                "auto",
                "idempotent.datasource",
                "default",
                "idempotent.redis.address",
                redis.address(),
                "idempotent.redis.timeout",
                "30s",
                "idempotent.redis.key-prefix",
                "idempotent:",
                "idempotent.redis.retention",
                "24h",
                "idempotent.reconcile.interval",
                "1s",
                // One selection has only a resolver with a qualifier, which tokens ignore.
                "idempotent.suppress-checks",
                "*:263",
                "idempotent.http.allow-anonymous",
                "true",
                "idempotent.http.token.keys",
                "test:" + "A".repeat(44));
    }

    public void assertOnlyTheChosenBeansAreCalled() {
        // The library looks some beans up once, and retains them. The first round creates those.
        useEachBean();
        String retained = get("live");
        useEachBean();

        List<String> chosen = Stream.of(LookedUpType.values())
                .filter(this::isSupplied)
                .map(type -> type + " " + selection + "_" + selection.calledRole(type))
                .toList();
        assertThat(get("called").lines()).containsExactlyInAnyOrderElementsOf(chosen);
        assertThat(get("live")).as("the dependent beans that are not destroyed").isEqualTo(retained);
    }

    private boolean isSupplied(LookedUpType type) {
        return selection.beans(type).containsKey(Selection.CHOSEN);
    }

    private void useEachBean() {
        String key = UUID.randomUUID().toString();
        assertEachKeyRunsOnce("pay", key);
        assertEachKeyRunsOnce("notify", key);
        assertThat(post("pay", key, "another body").statusCode()).isEqualTo(422);
        assertTokensBelongToTheirTenant();
        assertThat(post("charge", key, key).body()).isEqualTo("in doubt");
        Eventually.holds(PATIENCE, () -> post("charge", key, key).body().equals("reconciled"));
    }

    private void assertEachKeyRunsOnce(String path, String key) {
        List<HttpResponse<String>> responses = Stream.of(key, key, "other-" + key)
                .map(each -> post(path, each, each))
                .toList();

        assertThat(responses).as(path).extracting(HttpResponse::statusCode).containsOnly(200);
        assertThat(responses.get(0).body())
                .isEqualTo(responses.get(1).body())
                .isNotEqualTo(responses.get(2).body());
    }

    private void assertTokensBelongToTheirTenant() {
        // Tokens ignore a resolver without the default qualifier, or nodes of older releases would reject them.
        boolean hasTenant = isSupplied(LookedUpType.TENANT_RESOLVER) && selection != Selection.ONLY_BEAN_WITH_QUALIFIER;
        assertThat(post("submit", get("token/north"), "").body()).isEqualTo("submitted");
        assertThat(post("submit", get("token/south"), "").body())
                .as("the response to another tenant's token")
                .contains(hasTenant ? "token-invalid" : "submitted");
    }

    private String get(String path) {
        return send(path, HttpRequest.newBuilder()).body();
    }

    private HttpResponse<String> post(String path, String key, String body) {
        return send(
                path,
                HttpRequest.newBuilder()
                        .header("Idempotency-Key", key)
                        .header("Content-Type", "text/plain")
                        .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private HttpResponse<String> send(String path, HttpRequest.Builder request) {
        request.uri(server.resolve("desk/" + path)).timeout(PATIENCE);
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }
}
