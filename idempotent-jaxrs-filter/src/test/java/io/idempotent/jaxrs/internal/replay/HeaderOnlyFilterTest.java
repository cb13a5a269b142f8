// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;

import io.idempotent.Idempotent;
import io.idempotent.jaxrs.fixtures.Database;
import io.idempotent.jaxrs.fixtures.RunningServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Behind a filter that only sets headers, the commit stores the response, even if its entity cannot be deserialized. */
@Tag("slow")
class HeaderOnlyFilterTest {
    private static final Map<String, String> SETTINGS = Map.of(
            "idempotent.store", "auto", "idempotent.datasource", "default", "idempotent.http.allow-anonymous", "true");

    @Test
    void entityWithoutSetters_isReplayedFromItsCommit() throws Exception {
        try (RunningServer server = RunningServer.with(SETTINGS, Tickets.class, Cors.class)) {
            Database database = server.bean(Database.class);
            database.execute("SET QUERY_STATISTICS TRUE");

            List<HttpResponse<byte[]>> responses =
                    List.of(post(server, "one"), post(server, "one"), post(server, "two"));

            assertThat(responses)
                    .extracting(response -> new String(response.body(), StandardCharsets.UTF_8))
                    .containsExactly("{\"number\":1}", "{\"number\":1}", "{\"number\":2}");
            assertThat(responses)
                    .allSatisfy(response ->
                            assertThat(response.headers().allValues("Vary")).containsExactly("Origin"));
            assertThat(database.number("SELECT SUM(execution_count) FROM information_schema.query_statistics"
                            + " WHERE sql_statement LIKE 'UPDATE%idempotency_reservation%'"))
                    .as("one update for each key, and none after the response")
                    .isEqualTo(2);
        }
    }

    private static HttpResponse<byte[]> post(RunningServer server, String key) throws Exception {
        return server.send(server.request("tickets-behind-cors")
                .header("Idempotency-Key", "ticket-behind-cors-" + key)
                .POST(HttpRequest.BodyPublishers.noBody()));
    }

    public static class Ticket {
        private final int serial;

        Ticket(int serial) {
            this.serial = serial;
        }

        public int getNumber() {
            return serial;
        }
    }

    @Path("tickets-behind-cors")
    @ApplicationScoped
    public static class Tickets {
        private final AtomicInteger sold = new AtomicInteger();

        @POST
        @Produces("application/json")
        @Transactional
        @Idempotent(name = "ticket-behind-cors")
        public Ticket sell() {
            return new Ticket(sold.incrementAndGet());
        }
    }

    public static class Cors implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().add("Vary", "Origin");
            response.getHeaders().putSingle("Access-Control-Allow-Origin", "https://shop.example");
        }
    }
}
