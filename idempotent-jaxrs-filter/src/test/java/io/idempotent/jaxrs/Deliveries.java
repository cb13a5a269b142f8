// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;

import jakarta.annotation.Priority;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.NewCookie;
import jakarta.ws.rs.core.Response;

import io.idempotent.AnonymousAccess;
import io.idempotent.Durability;
import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import io.idempotent.WhenSucceeded;
import io.idempotent.jaxrs.testing.Database;

/** Receivers of webhooks. Each leaves an effect with the delivery's id, and most respond with the status that the body names. */
@Path("deliveries")
@ApplicationScoped
@Produces("application/json")
public class Deliveries {
    public static final String ID = "X-Delivery";
    static final String SIGNATURE = "X-Signature";
    static final Semaphore ENTERED = new Semaphore(0);
    static final Semaphore MAY_LEAVE = new Semaphore(0);

    @Inject
    Database database;

    @Inject
    IdempotencyContext context;

    @Inject
    Results.Free results;

    /** Another one for each run. */
    public record Receipt(String id) {}

    /** Stands for a signature check of the paths that end in "signed". */
    @Priority(Priorities.AUTHENTICATION)
    public static class Signatures implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            if (request.getUriInfo().getPath().endsWith("-signed")
                    && !"right".equals(request.getHeaderString(SIGNATURE))) {
                request.abortWith(Response.status(400).entity("unsigned").build());
            }
        }
    }

    private Response book(String id, String status) {
        database.execute("INSERT INTO effect(kind) VALUES (?)", id);
        return Response.status(Integer.parseInt(status))
                .location(URI.create("receipts/" + id))
                .cookie(new NewCookie.Builder("session").value("first").build())
                .entity(new Receipt(UUID.randomUUID().toString()))
                .build();
    }

    @POST
    @Path("{any: durable|durable-signed}")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "delivery", key = "#{id}", retention = "P30D")
    public Response durable(@HeaderParam(ID) String id, String status) {
        return book(id, status);
    }

    @POST
    @Path("volatile")
    @Idempotent(name = "delivery-volatile", key = "#{id}", durability = Durability.VOLATILE)
    public Response inRedis(@HeaderParam(ID) String id, String status) {
        return book(id, status);
    }

    /** Its durability is configured, since other servers of the tests have no database. */
    @POST
    @Path("claimed")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "delivery-claimed", key = "#{id}")
    public Response claimed(@HeaderParam(ID) String id, String status) {
        return book(id, status);
    }

    public enum State {
        PAID
    }

    private Map<String, Object> loose(String id, String shape) {
        Receipt receipt = (Receipt) book(id, "200").getEntity();
        Object value = switch (shape) {
            case "enum" -> State.PAID;
            case "record" -> receipt;
            case "list" -> List.of(State.PAID, receipt, Instant.EPOCH);
            case "nested" -> Map.of("inner", Map.of(State.PAID, receipt));
            case "optional" -> Optional.of(State.PAID);
            default -> throw new IllegalArgumentException(shape);
        };
        return Map.of("day", LocalDate.EPOCH, "id", receipt.id(), "value", value);
    }

    @POST
    @Path("map/{shape}")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "delivery-map", key = "#{id}")
    public Map<String, Object> map(@HeaderParam(ID) String id, @PathParam("shape") String shape) {
        return loose(id, shape);
    }

    @POST
    @Path("volatile-map/{shape}")
    @Idempotent(name = "delivery-volatile-map", key = "#{id}", durability = Durability.VOLATILE)
    public Map<String, Object> volatileMap(@HeaderParam(ID) String id, @PathParam("shape") String shape) {
        return loose(id, shape);
    }

    @POST
    @Path("list-later/{shape}")
    @Idempotent(name = "delivery-list", key = "#{id}", recovery = Recovery.RETRY)
    public CompletionStage<List<Object>> listLater(@HeaderParam(ID) String id, @PathParam("shape") String shape) {
        return CompletableFuture.supplyAsync(() -> List.of(loose(id, shape)));
    }

    @POST
    @Path("later")
    @Idempotent(name = "delivery-later", key = "#{id}", recovery = Recovery.RETRY)
    public CompletionStage<Response> later(@HeaderParam(ID) String id, String status) {
        return CompletableFuture.completedFuture(book(id, status)).thenApplyAsync(response -> response);
    }

    @POST
    @Path("listed")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "delivery-listed", key = "#{id}", payload = "#{status}", replayStatuses = 400)
    public Response listed(@HeaderParam(ID) String id, String status) {
        return book(id, status);
    }

    @POST
    @Path("rejecting")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "delivery-rejecting", key = "#{id}", whenSucceeded = WhenSucceeded.REJECT)
    public Response rejecting(@HeaderParam(ID) String id, String status) {
        return book(id, status);
    }

    @POST
    @Path("clerks")
    @RolesAllowed("clerk")
    @Idempotent(name = "delivery-clerks", key = "#{id}", durability = Durability.VOLATILE)
    public Response forClerks(@HeaderParam(ID) String id, String status) {
        return book(id, status);
    }

    @POST
    @Path("not-done")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "delivery-not-done", key = "#{id}")
    public Response notDone(@HeaderParam(ID) String id, String status) {
        if (!status.equals("200")) {
            context.markNotDone();
        }
        return book(id, status);
    }

    @POST
    @Path("held")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "delivery-held", key = "#{id}")
    public Response held(@HeaderParam(ID) String id, String status) throws InterruptedException {
        ENTERED.release();
        MAY_LEAVE.acquire();
        return book(id, status);
    }

    @POST
    @Path("stream")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "delivery-stream", key = "#{id}")
    public Response stream(@HeaderParam(ID) String id, String status) {
        return Response.fromResponse(book(id, status))
                .entity(new ByteArrayInputStream(UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8)))
                .build();
    }

    @GET
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "delivery-by-get", key = "#{id}")
    public Response byGet(@QueryParam("id") String id) {
        return book(id, "200");
    }

    @POST
    @Path("word")
    @Produces("text/plain")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "delivery-word", key = "#{id}")
    public Response word(@HeaderParam(ID) String id, String status) {
        return Response.fromResponse(book(id, status)).entity("success").build();
    }

    /** Responds as a method of {@link Results} does. */
    @POST
    @Path("like/{path}")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "delivery-like", key = "#{id}")
    public Response like(@HeaderParam("Idempotency-Key") String id, @PathParam("path") String path, String body)
            throws ReflectiveOperationException {
        return (Response) Arrays.stream(Results.Methods.class.getDeclaredMethods())
                .filter(method -> method.isAnnotationPresent(POST.class)
                        && method.getAnnotation(Path.class).value().equals(path))
                .findFirst()
                .orElseThrow()
                .invoke(results, body);
    }

    @POST
    @Path("{any: header|header-signed}")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "delivery-header", type = KeyType.HEADER, keyHeader = ID, anonymous = AnonymousAccess.ALLOW)
    public Response header(@HeaderParam(ID) String id, String status) {
        return book(id, status);
    }

    /** Checks the signature itself, too late. */
    @POST
    @Path("checking")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "delivery-checking", type = KeyType.HEADER, keyHeader = ID, anonymous = AnonymousAccess.ALLOW)
    @RequestComparison(ignoredHeaders = SIGNATURE)
    public Response checking(@HeaderParam(ID) String id, @HeaderParam(SIGNATURE) String signature, String status) {
        return "right".equals(signature)
                ? book(id, status)
                : Response.status(400).build();
    }

    @POST
    @Path("token")
    @Idempotent(
            name = "delivery-token",
            type = KeyType.TOKEN,
            keyHeader = ID,
            anonymous = AnonymousAccess.ALLOW,
            durability = Durability.VOLATILE)
    public Response token(String status) {
        return book("anonymous-token", status);
    }

    /** The API beside the webhooks, which the settings cannot open. */
    @POST
    @Path("api")
    @Idempotent(
            name = "delivery-api",
            type = KeyType.HEADER,
            anonymous = AnonymousAccess.REJECT,
            durability = Durability.VOLATILE)
    public String api(String body) {
        return "{}";
    }

    /** A webhook for servers without a database. */
    @POST
    @Path("bare")
    @Idempotent(name = "delivery-bare", type = KeyType.HEADER, keyHeader = ID, durability = Durability.VOLATILE)
    public String bare(String body) {
        return "{}";
    }
}
