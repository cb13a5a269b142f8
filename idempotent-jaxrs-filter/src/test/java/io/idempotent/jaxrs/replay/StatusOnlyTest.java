// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.Suspended;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.NewCookie;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import jakarta.ws.rs.ext.ExceptionMapper;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.jaxrs.RepeatableProvider;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.idempotent.jaxrs.fixtures.AbstractHttpTest.problem;
import static io.idempotent.jaxrs.fixtures.AbstractHttpTest.text;
import static org.assertj.core.api.Assertions.assertThat;

/** A webhook may finish a customer's call, but only if its response is a status and nothing else. */
@SuppressWarnings("NullAway.Init") // JUnit and CDI set the fields.
class StatusOnlyTest {
    private static final Set<String> PAID = ConcurrentHashMap.newKeySet();

    private static RunningServer server;

    private final String cart = UUID.randomUUID().toString();
    private String order;

    @ApplicationScoped
    public static class Carts {
        @Transactional
        @Idempotent(name = "complete-cart", key = "#{cart}")
        public String complete(String cart) {
            return UUID.randomUUID().toString();
        }
    }

    @ApplicationScoped
    public static class Events {
        @Inject
        Carts carts;

        @Transactional
        @Idempotent(name = "handle-cart-event", key = "#{cart}")
        public String handle(String cart) {
            return markPaid(carts.complete(cart));
        }
    }

    private static String markPaid(String order) {
        PAID.add(order);
        return order;
    }

    @Path("carts")
    @Produces("text/plain")
    @ApplicationScoped
    public static class CartResource {
        @Inject
        Carts carts;

        @Inject
        Events events;

        @POST
        @Path("page")
        public String page(String cart) {
            return markPaid(carts.complete(cart));
        }

        @POST
        @Path("{kind:void|view}")
        public void hook(String cart) {
            markPaid(carts.complete(cart));
        }

        @POST
        @Path("response/{kind}")
        public Response hook(@PathParam("kind") String kind, String cart) {
            return respond(kind, markPaid(carts.complete(cart)));
        }

        @POST
        @Path("stage/{kind}")
        public CompletionStage<Response> hookLater(@PathParam("kind") String kind, String cart) {
            return CompletableFuture.completedFuture(hook(kind, cart));
        }

        @POST
        @Path("suspended/{kind}")
        public void suspend(@PathParam("kind") String kind, String cart, @Suspended AsyncResponse later) {
            later.resume(hook(kind, cart));
        }

        @POST
        @Path("keyed/{kind}")
        @Transactional
        @Idempotent(name = "keyed-cart-hook", anonymous = AnonymousAccess.ALLOW)
        public Response keyed(@PathParam("kind") String kind, String cart) {
            return hook(kind, cart);
        }

        @POST
        @Path("nested/{kind}")
        public Response nested(@PathParam("kind") String kind, String cart) {
            return respond(kind, events.handle(cart));
        }

        @POST
        @Path("servlet")
        public void servlet(@Context HttpServletResponse response, String cart) {
            String order = markPaid(carts.complete(cart));
            response.setHeader("Order", order);
        }

        @POST
        @Path("bean-param")
        public void beanParam(@BeanParam Raw raw, String cart) {
            servlet(raw.response, cart);
        }

        private static Response respond(String kind, String order) {
            return switch (kind) {
                case "status" -> Response.ok().build();
                case "body" -> Response.ok(order).build();
                case "header" -> Response.ok().header("Order", order).build();
                case "location" -> Response.seeOther(URI.create(order)).build();
                case "cookie" ->
                    Response.ok()
                            .cookie(new NewCookie.Builder("order").value(order).build())
                            .build();
                case "stream" ->
                    Response.ok((StreamingOutput) out -> out.write(order.getBytes(StandardCharsets.UTF_8)))
                            .build();
                case "thrown" ->
                    throw new WebApplicationException(
                            Response.status(409).entity(order).build());
                case "mapped" -> throw new Shipped(order);
                default -> throw new IllegalStateException(order);
            };
        }
    }

    public static class Raw {
        @Context
        HttpServletResponse response;
    }

    static class Shipped extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Shipped(String order) {
            super(order);
        }
    }

    public static class ShippedMapper implements ExceptionMapper<Shipped> {
        @Override
        public Response toResponse(Shipped shipped) {
            return Response.status(409).entity(shipped.getMessage()).build();
        }
    }

    /** Adds a header to every response, and renders a view for one method. */
    @RepeatableProvider
    public static class Decoration implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().putSingle("Access-Control-Allow-Origin", "*");
            if (request.getUriInfo().getPath().endsWith("view")) {
                response.setStatus(200);
                response.setEntity(PAID.toString());
            }
        }
    }

    @BeforeAll
    static void start() throws Exception {
        server = RunningServer.with(
                Map.of("idempotent.store", "auto"),
                CartResource.class,
                ShippedMapper.class,
                Decoration.class,
                TestLogin.class);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void completeAsCustomer() throws Exception {
        order = text(post("page", TestLogin.HEADER, "ann"));
        PAID.clear();
    }

    @ParameterizedTest
    @CsvSource({
        "void, X-Signature, 204",
        "void, Authorization, 204",
        "response/status, X-Signature, 200",
        "stage/status, X-Signature, 200",
        "suspended/status, X-Signature, 200",
        "keyed/status, X-Signature, 200",
        "nested/status, X-Signature, 200"
    })
    void webhookWithOnlyAStatus_finishesTheCall(String path, String header, int status) throws Exception {
        try (LogBook log = LogBook.open()) {
            for (String delivery : new String[] {"first", "second"}) {
                HttpResponse<byte[]> response = post(path, header, delivery);

                assertThat(response.statusCode()).as(delivery).isEqualTo(status);
                assertThat(response.headers().allValues("Access-Control-Allow-Origin"))
                        .containsExactly("*");
                assertThat(PAID).containsExactly(order);
            }
            assertThat(log.warnings()).isEmpty();
        }
        assertThat(text(post("page", TestLogin.HEADER, "ann"))).isEqualTo(order);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "response/body",
                "response/header",
                "response/location",
                "response/cookie",
                "response/stream",
                "response/thrown",
                "response/mapped",
                "stage/body",
                "suspended/header",
                "view",
                "keyed/body",
                "keyed/header",
                "nested/body"
            })
    void anythingMore_isRejected_andSoIsItsRetry(String path) throws Exception {
        for (String delivery : new String[] {"first", "second"}) {
            HttpResponse<byte[]> response = post(path, "X-Signature", delivery);

            assertThat(response.statusCode()).as(delivery).isEqualTo(403);
            assertThat(problem(response)).isEqualTo("not-allowed");
            assertThat(text(response) + response.headers()).doesNotContain(order);
        }
    }

    @Test
    void unmappedException_showsNothingOfTheResult() throws Exception {
        HttpResponse<byte[]> response = post("response/unmapped", "X-Signature", "first");

        assertThat(response.statusCode()).isIn(403, 500);
        assertThat(text(response)).doesNotContain(order);
    }

    @Test
    void enclosingCall_doesNotPassTheResultOn() throws Exception {
        assertThat(post("nested/status", "X-Signature", "first").statusCode()).isEqualTo(200);

        assertThat(problem(post("nested/body", "X-Guest", "yes"))).isEqualTo("not-allowed");
        assertThat(problem(post("nested/body", TestLogin.HEADER, "bob"))).isEqualTo("not-allowed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"page", "servlet", "bean-param"})
    void methodThatCanShowMoreUnseen_isRejectedAtTheCall(String path) throws Exception {
        assertThat(problem(post(path, "X-Guest", "yes"))).isEqualTo("not-allowed");
        assertThat(PAID).isEmpty();
    }

    @Test
    void anotherUser_isRejectedAtTheCall_evenWithOnlyAStatus() throws Exception {
        assertThat(problem(post("void", TestLogin.HEADER, "bob"))).isEqualTo("not-allowed");
        assertThat(PAID).isEmpty();
    }

    @Test
    void guestsOwnResult_mayHaveABody() throws Exception {
        HttpRequest.Builder request =
                server.request("carts/response/body").POST(HttpRequest.BodyPublishers.ofString(cart + "-2"));
        HttpResponse<byte[]> first = server.send(request);

        assertThat(first.statusCode()).isEqualTo(200);
        assertThat(text(server.send(request))).isEqualTo(text(first)).isNotEqualTo(order);
    }

    private HttpResponse<byte[]> post(String path, String header, String value) throws Exception {
        return server.send(server.request("carts/" + path)
                .header(header, value)
                .header("Idempotency-Key", cart)
                .POST(HttpRequest.BodyPublishers.ofString(cart)));
    }
}
