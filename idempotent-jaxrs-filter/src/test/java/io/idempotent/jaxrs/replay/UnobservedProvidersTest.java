// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.jaxrs.RepeatableProvider;
import io.idempotent.jaxrs.fixtures.RunningServer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A filter hides a salary if the method asks for that, and its priority puts it outside the library's providers. */
public class UnobservedProvidersTest {
    private static volatile boolean hides;

    @Path("salary")
    @ApplicationScoped
    public static class Salaries {
        @POST
        @Produces("text/plain")
        @Transactional
        @Idempotent(name = "unobserved-salary", type = KeyType.HEADER)
        public Response raise() {
            hides = true;
            return Response.ok("salary 9000").header("X-Salary", "9000").build();
        }
    }

    public abstract static class Hiding implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (hides) {
                hides = false;
                response.getHeaders().remove("X-Salary");
                response.setEntity("hidden");
            }
        }
    }

    @Provider
    @Priority(-100)
    public static class Outermost extends Hiding {}

    @Provider
    @Priority(Integer.MAX_VALUE - 10_000)
    public static class Innermost extends Hiding {}

    @Provider
    @Priority(-100)
    @RepeatableProvider
    public static class Declared implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().putSingle("X-Frame-Options", "DENY");
        }
    }

    @Test
    void headerThatTheOutermostFilterHasRemoved_isNotReplayed() throws Exception {
        HttpResponse<byte[]> retry = retry(Outermost.class, "");

        assertThat(retry.headers().firstValue("X-Salary")).isEmpty();
        assertThat(retry.statusCode()).isEqualTo(409);
        assertThat(new String(retry.body(), StandardCharsets.UTF_8)).contains("answer-gone");
    }

    @Test
    void changesOfTheInnermostFilter_areReplayed() throws Exception {
        HttpResponse<byte[]> retry = retry(Innermost.class, "");

        assertThat(retry.headers().firstValue("X-Salary")).isEmpty();
        assertThat(new String(retry.body(), StandardCharsets.UTF_8)).isEqualTo("hidden");
    }

    @Test
    void declarationOrSuppression_keepsTheReplay() throws Exception {
        assertThat(retry(Declared.class, "").statusCode()).isEqualTo(200);
        assertThat(retry(Outermost.class, "*:486").statusCode()).isEqualTo(200);
    }

    private static HttpResponse<byte[]> retry(Class<?> filter, String suppressed) throws Exception {
        Map<String, String> settings =
                Map.of("idempotent.http.allow-anonymous", "true", "idempotent.suppress-checks", suppressed);
        try (RunningServer server = RunningServer.with(settings, Salaries.class, filter)) {
            HttpRequest.Builder request = server.request("salary")
                    .header("Idempotency-Key", UUID.randomUUID().toString())
                    .POST(HttpRequest.BodyPublishers.noBody());
            assertThat(server.send(request).statusCode()).isEqualTo(200);

            // The first response can reach its client before its copy is stored.
            HttpResponse<byte[]> retry = server.send(request);
            for (int tries = 0;
                    tries < 100 && retry.headers().firstValue("Retry-After").isPresent();
                    tries++) {
                Thread.sleep(100);
                retry = server.send(request);
            }
            return retry;
        }
    }
}
