// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Optional;

import jakarta.transaction.Transactional;

import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.Receipts;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.spi.PrincipalResolver;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The commit stores whom a response is for. Finding that out must not roll the method's transaction back. */
@Tag("slow")
class TransactionalResolverTest {
    /** Throws for a guest, as a query for the owner of an API key would. It has no scope, so other tests do not find it. */
    public static class ApiKeys implements PrincipalResolver {
        @Override
        @Transactional
        public Optional<String> principal() {
            throw new IllegalStateException("The request has no API key");
        }
    }

    @Test
    void guestsCall_commitsAndIsReplayed() throws Exception {
        Map<String, String> settings =
                Map.of("idempotent.defaults", "1.3", "idempotent.store", "auto", "idempotent.datasource", "default");
        try (RunningServer server = RunningServer.with(settings, Receipts.ByArgument.class, ApiKeys.class)) {
            HttpRequest.Builder request = server.request("receipts/argument/entity")
                    .header("Idempotency-Key", "first")
                    .POST(HttpRequest.BodyPublishers.noBody());
            HttpResponse<byte[]> first = server.send(request);
            HttpResponse<byte[]> retry = server.send(request);

            assertThat(first.statusCode()).isEqualTo(200);
            assertThat(AbstractHttpTest.isReplay(retry)).isTrue();
            assertThat(retry.body()).isEqualTo(first.body());
        }
    }
}
