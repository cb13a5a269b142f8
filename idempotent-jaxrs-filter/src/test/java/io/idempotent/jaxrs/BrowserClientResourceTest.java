// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;

import io.idempotent.jaxrs.fixtures.RunningServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The browser client's URL leaves an application's own resources and authentication as they are. */
@Tag("slow")
class BrowserClientResourceTest {
    private static final String SCRIPT = "idempotent/fetch-once.js";

    @Path("{any:.*}")
    public static class CatchAll {
        @GET
        public String get() {
            return "catch-all";
        }
    }

    @Path("idempotent")
    public static class Neighbour {
        @GET
        @Path("{name}")
        public String get() {
            return "neighbour";
        }
    }

    @Path(SCRIPT)
    public static class OwnCopy {
        @GET
        public String get() {
            return "own copy";
        }
    }

    public static class Authentication implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            if (!request.getUriInfo().getQueryParameters().containsKey("user")) {
                request.abortWith(Response.status(401).build());
            }
        }
    }

    public static class EnvelopeFilter implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.setEntity(Collections.singletonMap("data", response.getEntity()));
            response.getHeaders().putSingle("Content-Type", "application/json");
        }
    }

    public static class EnvelopeInterceptor implements WriterInterceptor {
        @Override
        public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
            context.setEntity("{\"data\":\"" + context.getEntity() + "\"}");
            context.setType(String.class);
            context.proceed();
        }
    }

    public static class RejectingOrEncoding implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (request.getUriInfo().getQueryParameters().containsKey("user")) {
                response.setEntity("encoded".getBytes(StandardCharsets.UTF_8));
                response.getHeaders().putSingle("Content-Encoding", "br");
            } else {
                response.setStatus(403);
                response.setEntity("rejected");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {EnvelopeFilter.class, EnvelopeInterceptor.class})
    void envelope_wrapsEverythingButTheScript(Class<?> envelope) throws Exception {
        try (RunningServer server = RunningServer.of(BrowserClientResource.class, CatchAll.class, envelope)) {
            var script = server.get(SCRIPT);

            assertThat(script.body()).startsWith("// SPDX").contains("function fetchOnce");
            assertThat(script.headers().firstValue("Content-Type").orElseThrow())
                    .startsWith("text/javascript");
            assertThat(server.get("other").body()).isEqualTo("{\"data\":\"catch-all\"}");
        }
    }

    @Test
    void responseFilter_canStillRejectOrCompressTheScript() throws Exception {
        try (RunningServer server = RunningServer.of(BrowserClientResource.class, RejectingOrEncoding.class)) {
            assertThat(server.get(SCRIPT).body()).isEqualTo("rejected");
            assertThat(server.get(SCRIPT + "?user=bob").body()).isEqualTo("encoded");
        }
    }

    @Test
    void otherUrls_reachTheApplication_andItsAuthenticationApplies() throws Exception {
        try (RunningServer server =
                RunningServer.of(BrowserClientResource.class, CatchAll.class, Neighbour.class, Authentication.class)) {
            assertThat(server.get(SCRIPT).statusCode()).isEqualTo(401);
            assertThat(server.get(SCRIPT + "?user=bob").body()).contains("function fetchOnce");
            assertThat(server.get(SCRIPT + "on?user=bob").body()).isEqualTo("neighbour");
            assertThat(server.get("fetch-once.js?user=bob").body()).isEqualTo("catch-all");
        }
    }

    @Test
    void applicationsResourceAtTheSameUrl_takesPrecedence() throws Exception {
        try (RunningServer server = RunningServer.of(BrowserClientResource.class, OwnCopy.class)) {
            assertThat(server.get(SCRIPT).body()).isEqualTo("own copy");
        }
    }

    @Test
    void applicationThatDoesNotListTheResource_servesThatUrlItself() throws Exception {
        try (RunningServer server = RunningServer.of(CatchAll.class)) {
            assertThat(server.get(SCRIPT).body()).isEqualTo("catch-all");
        }
    }
}
