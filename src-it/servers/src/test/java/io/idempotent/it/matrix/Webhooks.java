// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

import io.idempotent.it.server.Http;
import io.idempotent.testing.Eventually;

import static org.assertj.core.api.Assertions.assertThat;

/** A sender of webhooks, and what it must see on every server. */
record Webhooks(Http http) {
    private static final String TEXT = "text/plain";
    private static final String FORM = "application/x-www-form-urlencoded";

    void assertRunOnceBehindTheirSignatureFilter() {
        assertRunsOnce("webhook/argument", TEXT, "");
        assertRunsOnce("webhook/header", TEXT, "");
        assertRunsOnce("webhook/form", FORM, "effect=");
    }

    private void assertRunsOnce(String path, String type, String prefix) {
        String id = UUID.randomUUID().toString();
        String body = prefix + id;

        assertThat(http.delivery(path, id, type, body, "forged").statusCode())
                .as(path)
                .isEqualTo(403);
        HttpResponse<byte[]> first = http.delivery(path, id, type, body, body);
        HttpResponse<byte[]> second = http.delivery(path, id, type, body, body);
        assertThat(http.delivery(path, id, type, body, "forged").statusCode())
                .as(path)
                .isEqualTo(403);

        assertIsReplayed(first, second, 201, id);
        assertThat(second.headers().firstValue("Location"))
                .isPresent()
                .isEqualTo(first.headers().firstValue("Location"));
    }

    /** The transaction is the method's own, so a delivery that is not done gets its response. */
    void assertEnterpriseBeanRunsOnce() {
        String id = UUID.randomUUID().toString();

        assertThat(toEnterpriseBean(404, id).statusCode()).isEqualTo(404);
        // The container rolls back after the interceptors have returned, so the key is released in the background.
        AtomicReference<HttpResponse<byte[]>> first = new AtomicReference<>();
        Eventually.becomesTrue(Duration.ofSeconds(60), () -> {
            first.set(toEnterpriseBean(200, id));
            return first.get().statusCode() != 409;
        });
        assertIsReplayed(first.get(), toEnterpriseBean(200, id), 200, id);
    }

    private HttpResponse<byte[]> toEnterpriseBean(int status, String id) {
        return http.delivery("enterprise-webhook/" + status, id, TEXT, id, id);
    }

    private void assertIsReplayed(HttpResponse<byte[]> first, HttpResponse<byte[]> second, int status, String id) {
        ServerSuite.assertSameResponse(first, second, status);
        ServerSuite.assertSameType(first, second);
        assertThat(first.headers().firstValue("Idempotent-Replayed")).isEmpty();
        assertThat(second.headers().allValues("Idempotent-Replayed")).containsExactly("true");
        assertThat(http.effects(id)).as("effects").isOne();
    }
}
