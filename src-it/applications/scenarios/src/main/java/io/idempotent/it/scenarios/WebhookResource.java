// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios;

import java.net.URI;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** Webhooks as the recipes have them: one method behind a signature filter, for a sender without login. */
@Path("webhook")
@RequestScoped
@WebhookSignature.Signed
@Produces("application/json")
public class WebhookResource {
    @Inject
    Work work;

    /**
     * Books under a key that is an argument.
     *
     * @param id of the delivery
     * @param body the name of the effect
     * @return 201 with the receipt
     * @throws CheckedFailure never
     */
    @POST
    @Path("argument")
    @Consumes("text/plain")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(
            name = "webhook-argument",
            key = "#{id}",
            anonymous = AnonymousAccess.ALLOW,
            payload = {})
    public Response argument(@HeaderParam("webhook-id") String id, String body) throws CheckedFailure {
        return booked(body);
    }

    /**
     * Books under a key that is a field of a form.
     *
     * @param form has the name of the effect
     * @return 201 with the receipt
     * @throws CheckedFailure never
     */
    @POST
    @Path("form")
    @Consumes("application/x-www-form-urlencoded")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(
            name = "webhook-form",
            key = "#{form.effect[0]}",
            payload = {},
            anonymous = AnonymousAccess.ALLOW)
    public Response form(MultivaluedMap<String, String> form) throws CheckedFailure {
        return booked(form.getFirst("effect"));
    }

    /**
     * Books under a key in the sender's own header.
     *
     * @param body the name of the effect
     * @return 201 with the receipt
     * @throws CheckedFailure never
     */
    @POST
    @Path("header")
    @Consumes("text/plain")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(
            name = "webhook-header",
            type = KeyType.HEADER,
            keyHeader = "webhook-id",
            anonymous = AnonymousAccess.ALLOW)
    public Response header(String body) throws CheckedFailure {
        return booked(body);
    }

    private Response booked(String effect) throws CheckedFailure {
        Receipt receipt = work.perform(effect, "1", End.NORMAL);
        return Response.created(URI.create("receipts/" + receipt.id()))
                .entity(receipt)
                .build();
    }
}
