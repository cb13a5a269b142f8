// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.cmt.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionalException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

import io.idempotent.IdempotencyException;

/** Calls {@link Purchases} and {@link DescribedDesk}. */
@Path("purchases/{key}")
@ApplicationScoped
public class PurchaseResource {

    @Inject
    Purchases purchases;

    @Inject
    DescribedDesk described;

    @POST
    @Path("described")
    public String bookWithoutTheTransaction(@PathParam("key") String key) {
        try {
            return described.book(key);
        } catch (IdempotencyException refusal) {
            return refusal.refusal() + ", then " + described.bookWithRecovery(key);
        }
    }

    @POST
    @Path("last-connection")
    public String buyOnTheLastConnection(@PathParam("key") String key) throws Exception {
        return "purchase " + purchases.withOneConnectionLeft(() -> purchases.buyAndFlush(key));
    }

    @POST
    public String buy(@PathParam("key") String key) {
        Purchase purchase = purchases.buy(key);
        return purchase.getId() + ", version " + purchase.getVersion()
                + (purchases.exists(purchase) ? ", stored" : ", lost");
    }

    @POST
    @Path("observed")
    public String buyInAnObserver(@PathParam("key") String key) {
        try {
            purchases.duringFailingCommit(() -> purchases.buy(key));
            return "committed";
        } catch (TransactionalException failed) {
            return "rolled back";
        }
    }
}
