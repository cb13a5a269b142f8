// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.crash.node.upgrade;

import java.net.URI;
import java.sql.SQLException;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.it.crash.node.upgrade.Payments.Payment;
import io.idempotent.it.crash.node.upgrade.Payments.Receipt;

/** One endpoint for each kind of key. */
@Path("payments")
@RequestScoped
@Consumes(MediaType.APPLICATION_JSON)
@Produces(MediaType.APPLICATION_JSON)
public class PaymentResource {
    private static final Jsonb JSON = JsonbBuilder.create();

    @Inject
    Payments payments;

    @GET
    public String ready() {
        return "true";
    }

    @POST
    @Path("reserved")
    public Response reserved(Payment payment) throws SQLException {
        return created(payments.reserved(payment));
    }

    @POST
    @Path("claimed")
    public Response claimed(Payment payment) throws SQLException {
        return created(payments.claimed(payment));
    }

    @POST
    @Path("volatile")
    public Response inRedis(Payment payment) throws SQLException {
        return created(payments.inRedis(payment));
    }

    @POST
    @Path("header")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "header", type = KeyType.HEADER)
    public Response header(Payment payment) throws SQLException {
        return created(payments.book(payment));
    }

    @POST
    @Path("token")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "token", type = KeyType.TOKEN)
    public Response token(Payment payment) throws SQLException {
        return created(payments.book(payment));
    }

    /** This endpoint also accepts a byte order mark, whether the server's JSON reader does or not. */
    @POST
    @Path("text")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "text", type = KeyType.HEADER)
    public Response text(String body) throws SQLException {
        return created(payments.book(JSON.fromJson(body.replace("\uFEFF", ""), Payment.class)));
    }

    @POST
    @Path("record")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "record", key = "#{payment.id}", payload = "#{payment}")
    public Receipt record(Payment payment) throws SQLException {
        return payments.book(payment);
    }

    @POST
    @Path("status")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "status", key = "#{payment.id}", payload = "#{payment}")
    public Response status(Payment payment) throws SQLException {
        payments.book(payment);
        return Response.noContent().build();
    }

    @POST
    @Path("void")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "void", key = "#{payment.id}", payload = "#{payment}")
    public void withoutResult(Payment payment) throws SQLException {
        payments.book(payment);
    }

    @POST
    @Path("audited")
    @Audit.Audited
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(
            name = "audited",
            key = "#{payment.id}",
            payload = {})
    public Receipt audited(Payment payment) throws SQLException {
        return payments.book(payment);
    }

    private static Response created(Receipt receipt) {
        return Response.created(URI.create("https://shop.example/entries/" + receipt.entry()))
                .entity(receipt)
                .build();
    }
}
