// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.Database;
import io.idempotent.jaxrs.fixtures.Receipts;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.spi.PrincipalResolver;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A resolver is asked after the commit. Earlier, it could roll the method back, or miss an interceptor's login. */
@Tag("slow")
public class TransactionalResolverTest {
    /** Has the number of completed calls at each time that the resolver was asked. */
    private static final List<Long> COMPLETED = new CopyOnWriteArrayList<>();

    /** Throws for a guest, as a query for the owner of an API key would. */
    @ApplicationScoped
    public static class ApiKeys implements PrincipalResolver {
        @Inject
        Database database;

        @Override
        @Transactional
        public Optional<String> principal() {
            COMPLETED.add(database.number("SELECT COUNT(*) FROM idempotency_reservation WHERE result IS NOT NULL"));
            throw new IllegalStateException("The request has no API key");
        }
    }

    @Test
    void guestsCall_commitsAndIsReplayed() throws Exception {
        Map<String, String> settings = Map.of(
                "idempotent.defaults",
                "1.3",
                "idempotent.store",
                "auto",
                "idempotent.datasource",
                "default",
                "tests.resolver",
                "true");
        try (RunningServer server = RunningServer.with(settings, Receipts.ByArgument.class)) {
            HttpRequest.Builder request = server.request("receipts/argument/entity")
                    .header("Idempotency-Key", "first")
                    .POST(HttpRequest.BodyPublishers.noBody());
            HttpResponse<byte[]> first = server.send(request);
            HttpResponse<byte[]> retry = server.send(request);

            assertThat(first.statusCode()).isEqualTo(200);
            assertThat(AbstractHttpTest.isReplay(retry)).isTrue();
            assertThat(retry.body()).isEqualTo(first.body());
            assertThat(COMPLETED).isNotEmpty().doesNotContain(0L);
        }
    }
}
