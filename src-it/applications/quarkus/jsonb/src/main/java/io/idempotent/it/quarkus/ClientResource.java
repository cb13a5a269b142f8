// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

import io.idempotent.jaxrs.OutgoingKey;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/** Both sides of a call whose first two tries fail. */
@Path("clients")
@ApplicationScoped
@Produces("text/plain")
public class ClientResource {
    private final Map<String, List<String>> received = new ConcurrentHashMap<>();

    @RestClient
    ProviderClient provider;

    /** Returns the key of each request that arrived, and then the result or the failure of the call. */
    @POST
    @Path("{kind}/{charge}")
    public String call(@PathParam("kind") String kind, @PathParam("charge") String charge) {
        String result;
        try {
            result = charged(kind, charge);
        } catch (Exception failure) {
            result = failure.toString();
        }
        return received.get(charge) + " " + result;
    }

    private String charged(String kind, String charge) throws Exception {
        OutgoingKey key = OutgoingKey.of("k");
        return switch (kind) {
            case "blocking" -> key.during(() -> provider.blocking(charge));
            case "uni" -> key.during(() -> provider.uni(charge).await().indefinitely());
            case "uni-later" -> key.during(() -> provider.uni(charge)).await().indefinitely();
            case "stage" ->
                key.during(() -> provider.stage(charge)).toCompletableFuture().join();
            case "parameter" ->
                provider.parameter(charge, "k").toCompletableFuture().join();
            default -> throw new NotFoundException();
        };
    }

    @POST
    @Path("provider/{charge}")
    public Response charge(@PathParam("charge") String charge, @HeaderParam("Idempotency-Key") String key) {
        List<String> keys = received.computeIfAbsent(charge, first -> new CopyOnWriteArrayList<>());
        keys.add(String.valueOf(key).replace("\"", ""));
        return Response.status(keys.size() < 3 ? 503 : 200).entity("charged").build();
    }
}
