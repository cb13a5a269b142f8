// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample.demo;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

import io.idempotent.sample.CallbackResource;
import io.idempotent.sample.Notification;
import io.idempotent.sample.PaymentService;
import io.idempotent.sample.http.Require;
import io.idempotent.sample.http.Signed;
import io.idempotent.sample.ledger.Book;
import io.idempotent.sample.ledger.VoucherNumbers;

/** {@link CallbackResource} with a transaction that begins in the resource. The idempotent method joins it, and claims its key there. */
@Signed
@Path("joined/callbacks")
@ApplicationScoped
public class JoinedCallbackResource {
    @Inject
    PaymentService payments;

    @Inject
    VoucherNumbers vouchers;

    /** The provider retries until it gets the response {@code success}. */
    @POST
    @Path("{channel}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.TEXT_PLAIN)
    @Transactional
    public String receive(@PathParam("channel") String channel, Notification notification) {
        Require.channel(channel);
        payments.book(channel, notification, vouchers.nextNumber(Book.GUARDED));
        return "success";
    }
}
