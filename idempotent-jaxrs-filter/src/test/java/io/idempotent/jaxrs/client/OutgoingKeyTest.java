// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

import jakarta.ws.rs.client.Client;
import jakarta.ws.rs.client.ClientBuilder;
import jakarta.ws.rs.client.ClientRequestContext;
import jakarta.ws.rs.client.ClientRequestFilter;
import jakarta.ws.rs.client.Entity;
import jakarta.ws.rs.client.Invocation;
import jakarta.ws.rs.core.Response;

import io.idempotent.jaxrs.OutgoingKey;
import io.idempotent.jaxrs.OutgoingKeyFilter;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.OneRuntime;
import io.idempotent.jaxrs.fixtures.TestLogin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Our client against our server, and against one that only listens. */
@Tag("smoke")
class OutgoingKeyTest extends AbstractHttpTest {

    @Test
    @OneRuntime
    void retriesOfOneCall_carryOneKey() throws Exception {
        try (Client client = ClientBuilder.newClient().register(OutgoingKeyFilter.class)) {
            OutgoingKey key = OutgoingKey.of("it \"is\" one\\call");
            String first = key.during(() -> sent(client));
            String second = key.during(() -> sent(client));
            String other = OutgoingKey.fresh().during(() -> sent(client));

            assertThat(second).isEqualTo(first + " replayed");
            assertThat(other).isNotEqualTo(first).doesNotContain("replayed");
            assertThat(sent(client)).as("no key is made up").contains("key-missing");
        }
    }

    private static String sent(Client client) {
        try (Response answer = client.target(server.address("desk/status/200"))
                .request()
                .header(TestLogin.HEADER, "ann")
                .post(Entity.text("x"))) {
            return answer.readEntity(String.class)
                    + (answer.getHeaderString("Idempotent-Replayed") == null ? "" : " replayed");
        }
    }

    /** Responds at once, and stores what the filter before it has set. */
    private record Listening(List<String> keys) implements ClientRequestFilter {
        @Override
        public void filter(ClientRequestContext request) {
            keys.add(String.valueOf(request.getHeaderString("X-Key")));
            request.abortWith(Response.ok("x").build());
        }
    }

    @Test
    @OneRuntime
    void threadsOfTheClient_sendTheKeyOfTheCaller() throws Exception {
        ExecutorService threads = Executors.newSingleThreadExecutor();
        List<String> keys = new CopyOnWriteArrayList<>();
        try (Client client = ClientBuilder.newBuilder()
                .executorService(OutgoingKey.executor(threads))
                .register(new OutgoingKeyFilter("X-Key"), 1)
                .register(new Listening(keys), 2)
                .build()) {
            Callable<Invocation.Builder> request =
                    () -> client.target(server.address("none")).request();
            for (String key : List.of("one", "two")) {
                OutgoingKey.of(key).during(() -> {
                    request.call().async().post(Entity.text("x")).get(240, TimeUnit.SECONDS);
                    request.call()
                            .rx()
                            .post(Entity.text("x"))
                            .toCompletableFuture()
                            .get(240, TimeUnit.SECONDS);
                    return request.call().post(Entity.text("x"));
                });
            }
            request.call().async().post(Entity.text("x")).get(240, TimeUnit.SECONDS);
        } finally {
            threads.shutdownNow();
        }
        assertThat(new ArrayList<>(keys)).containsExactly("one", "one", "one", "two", "two", "two", "null");
    }

    @Test
    void keyThatNoServerTakes_isRejected() {
        assertThatThrownBy(() -> OutgoingKey.of(" ")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> OutgoingKey.of("k\u00e9y")).hasMessageNotContaining("k\u00e9y");
        assertThat(OutgoingKey.fresh()).hasToString("OutgoingKey");
    }
}
