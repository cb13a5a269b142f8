// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.Suspended;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import io.smallrye.common.annotation.Blocking;
import net.gateway.Redactions;

/** Calls that are answered by another thread: the effect is there at once, the response when the gate is open. */
@Path("later")
@ApplicationScoped
@Consumes("text/plain")
@Produces("application/json")
public class LaterResource {
    @Inject
    Effects effects;

    @Inject
    Gates gates;

    /**
     * Responds with a stage. Quarkus would call it on its event loop, where it must not wait for a store.
     *
     * @param body the name of the effect and of the gate
     * @return the receipt, later
     */
    @POST
    @Path("stage")
    @Redactions.OfEntity
    @Blocking
    @Idempotent(name = "stage", type = KeyType.HEADER, recovery = Recovery.RETRY)
    public CompletionStage<Receipt> stage(String body) {
        effects.addAlone(body);
        // The common pool has none of the application's context, not even its class loader.
        return receiptLater(body, ForkJoinPool.commonPool());
    }

    /**
     * Responds by a suspended response.
     *
     * @param body the name of the effect and of the gate
     * @param answer takes the receipt, later
     */
    @POST
    @Path("suspended")
    @Redactions.OfEntity
    @Idempotent(name = "suspended", type = KeyType.HEADER, durability = Durability.VOLATILE)
    public void suspended(String body, @Suspended AsyncResponse answer) {
        effects.addAlone(body);
        // GlassFish can resume a request only on a thread that has the application's class loader.
        var _ = receiptLater(body, task -> new Thread(task).start()).thenAccept(answer::resume);
    }

    private CompletableFuture<Receipt> receiptLater(String body, Executor threads) {
        return CompletableFuture.runAsync(gates.prepareWait(body), threads).thenApply(_ -> Work.receipt(body, "1"));
    }
}
