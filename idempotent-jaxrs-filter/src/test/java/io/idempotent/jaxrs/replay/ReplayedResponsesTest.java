// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import java.lang.annotation.Annotation;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.Bodies;
import io.idempotent.jaxrs.fixtures.Company;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.testing.DefaultsLevel;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIf;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What is stored of a response. A server of its own has seen no response before. */
@ParameterizedClass(name = "level {0}")
@ValueSource(strings = {DefaultsLevel.NEWEST, "1.0"})
class ReplayedResponsesTest {
    @Parameter
    String level;

    private static RedisProcess redis;
    private static RunningServer server;

    @Path("stored")
    @ApplicationScoped
    @Produces("application/json")
    @Transactional
    @Idempotent(type = KeyType.HEADER)
    public static class Resource {
        /** Its class cannot be read from JSON. */
        @POST
        @Path("customer")
        public Company.Customer customer(String body) {
            return new Company.Customer(7);
        }

        @POST
        @Path("headers")
        public Response headers(String body) {
            Response.ResponseBuilder response = Response.ok("1");
            IntStream.range(0, 70).forEach(i -> response.header("X-" + i, i).header("X-Item", i));
            return response.build();
        }
    }

    public static class Filter implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (request.getHeaderString("X-Envelope") != null) {
                response.setEntity(
                        Map.of("data", response.getEntity()), new Annotation[0], MediaType.APPLICATION_JSON_TYPE);
            }
            if (request.getHeaderString("X-Digest") != null) {
                response.getHeaders().putSingle("Content-Digest", request.getHeaderString("X-Digest"));
            }
        }
    }

    @BeforeParameterizedClassInvocation
    static void start(String level) throws Exception {
        redis = RedisProcess.started();
        server = RunningServer.with(
                RunningServer.tieredSettings(redis, Map.of(DefaultsLevel.SETTING, level)),
                Resource.class,
                Filter.class,
                Bodies.Hiding.class,
                TestLogin.class);
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        server.close();
        redis.close();
    }

    private static HttpResponse<byte[]> post(String path, String key, String... headers) throws Exception {
        var request = server.request("stored/" + path).headers(TestLogin.HEADER, "ann", "Idempotency-Key", key);
        return server.send(
                AbstractHttpTest.post(headers.length == 0 ? request : request.headers(headers), "text/plain", "x"));
    }

    /** The library never sees the second response being sent, as after a crash behind the commit. */
    @Test
    void unsentResponse_passesAFilterThatLeftEarlierOnesAlone() throws Exception {
        post("customer", "left-alone");
        post("customer", "unsent", "X-Envelope", "1", Bodies.Hiding.HEADER, "1");
        HttpResponse<byte[]> retry = AbstractHttpTest.afterwards(() -> post("customer", "unsent", "X-Envelope", "1"));

        if (level.equals(DefaultsLevel.NEWEST)) {
            // Exact replay treats an unsent response of a running node like one whose filter has thrown.
            assertThat(AbstractHttpTest.text(retry)).contains("answer-gone");
            return;
        }
        assertThat(AbstractHttpTest.isReplay(retry)).isTrue();
        assertThat(AbstractHttpTest.text(retry)).isEqualTo("{\"data\":{\"number\":7}}");
    }

    @Test
    @DisabledIf(
            value = "io.idempotent.jaxrs.fixtures.RunningServer#isOnJersey",
            disabledReason = "Grizzly sends at most 100")
    void moreThanAHundredHeaders_areReplayed() throws Exception {
        post("headers", "many");
        HttpResponse<byte[]> retry = post("headers", "many");

        assertThat(retry.headers().allValues("Idempotent-Replayed")).containsExactly("true");
        List<String> numbers = IntStream.range(0, 70).mapToObj(String::valueOf).toList();
        assertThat(String.join(",", retry.headers().allValues("X-Item"))).isEqualTo(String.join(",", numbers));
        assertThat(numbers)
                .allSatisfy(i -> assertThat(retry.headers().allValues("X-" + i)).containsExactly(i));
    }

    @Test
    void contentDigestOfAFilter_isReplayed() throws Exception {
        post("customer", "digest", "X-Digest", "sha-256=:first:");
        HttpResponse<byte[]> retry = post("customer", "digest", "X-Digest", "sha-256=:second:");

        assertThat(AbstractHttpTest.isReplay(retry)).isTrue();
        assertThat(retry.headers().allValues("Content-Digest")).containsExactly("sha-256=:first:");
    }
}
