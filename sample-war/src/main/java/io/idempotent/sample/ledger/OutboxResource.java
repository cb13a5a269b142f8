// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample.ledger;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;

import io.idempotent.outbox.PendingMessages;

/** Shows whether the outbox keeps up. */
@Path("outbox")
@RequestScoped
public class OutboxResource {
    private static final int MOST_LISTED = 1000;

    @Inject
    Notices notices;

    @Inject
    PendingMessages pending;

    /**
     * Counts the messages.
     *
     * @param book guarded or unguarded
     * @return how many wait and how many were delivered
     */
    @GET
    @Produces(MediaType.APPLICATION_JSON)
    public OutboxCount count(@QueryParam("book") @DefaultValue("guarded") String book) {
        return new OutboxCount(pending.oldest(MOST_LISTED).size(), notices.countDelivered(Book.of(book)));
    }
}
