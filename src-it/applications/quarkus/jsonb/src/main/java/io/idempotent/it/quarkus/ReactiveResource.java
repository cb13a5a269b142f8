// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import java.net.URI;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import io.idempotent.it.scenarios.Receipt;
import io.smallrye.common.annotation.Blocking;
import io.smallrye.mutiny.Uni;
import io.vertx.ext.web.RoutingContext;
import org.jboss.resteasy.reactive.RestResponse;

/** Resource methods that run on the event loop. Quarkus does not let that begin a transaction, which a durable call's store needs. */
@Path("reactive")
@ApplicationScoped
@Produces("application/json")
public class ReactiveResource {
    private final Set<String> ended = ConcurrentHashMap.newKeySet();

    @Inject
    ReactiveWork work;

    @Inject
    Visit visit;

    @POST
    @Path("created")
    @Idempotent(name = "reactive-created", type = KeyType.HEADER, recovery = Recovery.RETRY)
    public Uni<Response> created(String body, @Context RoutingContext routing) {
        String key = body.strip();
        routing.addEndHandler(end -> ended.add(key));
        return work.perform(key)
                .map(receipt -> Response.created(URI.create("/receipts/" + receipt.id()))
                        .entity(receipt)
                        .build());
    }

    @POST
    @Path("json")
    @Consumes("application/json")
    @Idempotent(name = "reactive-json", type = KeyType.HEADER, recovery = Recovery.RETRY)
    public Uni<Receipt> json(Receipt wanted, @QueryParam("count") int count) {
        return work.perform(wanted.key());
    }

    @POST
    @Path("nothing/{key}")
    @Idempotent(name = "reactive-nothing", type = KeyType.HEADER, recovery = Recovery.RETRY)
    public Uni<Void> nothing(@PathParam("key") String key) {
        return work.perform(key).replaceWithVoid();
    }

    @POST
    @Path("stage")
    @Idempotent(name = "reactive-stage", type = KeyType.HEADER, durability = Durability.VOLATILE)
    public CompletionStage<Receipt> stage(String key) {
        return work.perform(key).subscribeAsCompletionStage();
    }

    @POST
    @Path("form")
    @Idempotent(name = "reactive-form", type = KeyType.HEADER, recovery = Recovery.RETRY)
    public Uni<Receipt> form(@FormParam("key") String key) {
        return work.perform(key);
    }

    @POST
    @Path("blocking")
    @Blocking
    @Idempotent(name = "reactive-blocking", type = KeyType.HEADER, recovery = Recovery.RETRY)
    public Uni<String> blocking(String key) {
        return Uni.createFrom().item(Thread.currentThread().getName() + " " + System.nanoTime());
    }

    /** Reports a failure by its status alone. */
    @POST
    @Path("rest-response")
    @Idempotent(name = "reactive-rest-response", type = KeyType.HEADER, recovery = Recovery.RETRY)
    public Uni<RestResponse<Receipt>> restResponse(String key) {
        return work.perform(key)
                .map(receipt -> RestResponse.status(Response.Status.ACCEPTED, receipt))
                .onFailure()
                .recoverWithItem(RestResponse.status(Response.Status.SERVICE_UNAVAILABLE));
    }

    @POST
    @Path("webhook/{key}")
    @Idempotent(name = "reactive-webhook", key = "#{key}", recovery = Recovery.RETRY)
    public Uni<Response> webhook(@PathParam("key") String key) {
        return work.perform(key).map(receipt -> Response.accepted(receipt).build());
    }

    @POST
    @Path("bean/{key}")
    public Uni<Receipt> bean(@PathParam("key") String key) {
        return work.once(key).invoke(visit::requireIntact);
    }

    @POST
    @Path("service")
    public Uni<Receipt> service(String key) {
        return work.oncePerRequest(key.strip(), UUID.randomUUID());
    }

    @POST
    @Path("service-form")
    public Uni<Receipt> serviceWithForm(@FormParam("key") String key) {
        return work.oncePerRequest(key, UUID.randomUUID());
    }

    @GET
    @Path("runs/{key}")
    @Produces("text/plain")
    public int runs(@PathParam("key") String key) {
        return work.runs(key);
    }

    /** Whether Quarkus has noticed the end of the response or of its connection. */
    @GET
    @Path("ended/{key}")
    @Produces("text/plain")
    public boolean hasEnded(@PathParam("key") String key) {
        return ended.contains(key);
    }

    @POST
    @Path("open/{key}")
    public void open(@PathParam("key") String key) {
        work.gate(key).complete(null);
    }
}
