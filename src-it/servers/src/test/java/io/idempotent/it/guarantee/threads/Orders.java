// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.threads;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.ServiceUnavailableException;
import jakarta.ws.rs.core.MediaType;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import io.idempotent.it.scenarios.Database;

/** Gives work to the library's threads. This class also runs without the library, which then ignores its annotations. */
@Path("orders")
@ApplicationScoped
public class Orders {
    private final Semaphore gate = new Semaphore(0);

    @Inject
    Database database;

    @Inject
    Event<Receipt> events;

    @Inject
    Shipping shipping;

    public record Receipt(String name) {}

    @GET
    public String ready() {
        return "ready";
    }

    /** Runs until the test has seen a renewal of the lease. */
    @POST
    @Path("slow/{name}")
    @Produces(MediaType.APPLICATION_JSON)
    @Transactional
    @Idempotent(type = KeyType.HEADER, lease = "6s")
    public Receipt orderSlowly(@PathParam("name") String name) {
        addCart(database, name);
        Receipt receipt = new Receipt(name);
        events.fire(receipt);
        gate.acquireUninterruptibly();
        return receipt;
    }

    @POST
    @Path("gate")
    public void openGate() {
        gate.release();
    }

    @POST
    @Path("job/{name}")
    public void runJob(@PathParam("name") String name) {
        shipping.report(name);
    }

    @POST
    @Path("stage/{name}")
    public void ship(@PathParam("name") String name) {
        CompletableFuture<String> carrier = new CompletableFuture<>();
        CompletionStage<String> shipped = shipping.ship(name, carrier);
        carrier.complete(name);
        shipped.toCompletableFuture().join();
    }

    /** Leaves a call in doubt. */
    @POST
    @Path("doubt/{name}")
    public void charge(@PathParam("name") String name) {
        try {
            shipping.charge(name);
        } catch (IllegalStateException lostResponse) {
            throw new ServiceUnavailableException();
        }
    }

    static void addCart(Database database, String name) {
        database.update(
                "INSERT INTO cart (id, name) VALUES (?, ?)", UUID.randomUUID().toString(), name);
    }

    @ApplicationScoped
    public static class Shipping {
        @Inject
        Database database;

        @Transactional
        @Idempotent(name = "report", key = "#{name}", period = "1h")
        public void report(String name) {
            addCart(database, name);
        }

        @Idempotent(
                name = "ship",
                key = "#{name}",
                recovery = Recovery.RETRY,
                payload = {})
        public CompletionStage<String> ship(String name, CompletionStage<String> carrier) {
            addCart(database, name);
            return carrier;
        }

        @Idempotent(name = "charge", key = "#{name}", recovery = Recovery.RECONCILE, lease = "3s")
        public void charge(String name) {
            throw new IllegalStateException("The provider's response is lost");
        }
    }
}
