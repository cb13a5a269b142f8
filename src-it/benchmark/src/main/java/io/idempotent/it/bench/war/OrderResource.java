// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench.war;

import java.sql.SQLException;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.it.bench.war.OrderApplication.Order;
import io.idempotent.it.bench.war.OrderApplication.Receipt;

/** Books an order in each of the ways that the benchmark compares. */
@Path("orders")
@ApplicationScoped
@Consumes("application/json")
@Produces("application/json")
public class OrderResource {
    /** The key expressions read this header, too, so that the client can send one body again and again. */
    private static final String KEY = "Idempotency-Key";

    @Inject
    OrderLedger ledger;

    @Inject
    ReservingInbox inbox;

    @GET
    @Produces("text/plain")
    public String ready() {
        return "ready";
    }

    @POST
    @Path("plain")
    @Transactional
    public Receipt plain(Order order) throws SQLException {
        return ledger.book(order);
    }

    @POST
    @Path("inbox")
    public byte[] withInbox(@HeaderParam(KEY) String key, Order order) throws SQLException {
        return ReservingInbox.runOnce(inbox, key, order, () -> inbox.bookAndStore(key, order));
    }

    @POST
    @Path("header")
    @Transactional
    @Idempotent(name = "order-by-header", type = KeyType.HEADER)
    public Receipt withHeaderKey(Order order) throws SQLException {
        return ledger.book(order);
    }

    @POST
    @Path("token")
    @Transactional
    @Idempotent(name = "order-by-token", type = KeyType.TOKEN)
    public Receipt withToken(Order order) throws SQLException {
        return ledger.book(order);
    }

    @POST
    @Path("expression")
    @Transactional
    @Idempotent(name = "order-by-expression", key = "#{key}", payload = "#{order}", anonymous = AnonymousAccess.ALLOW)
    public Receipt withExpression(@HeaderParam(KEY) String key, Order order) throws SQLException {
        return ledger.book(order);
    }

    @POST
    @Path("shared")
    @Transactional
    @Idempotent(
            name = "shared-order",
            key = "#{key}",
            payload = "#{order}",
            anonymous = AnonymousAccess.ALLOW,
            shared = true)
    public Receipt withSharedResult(@HeaderParam(KEY) String key, Order order) throws SQLException {
        return ledger.book(order);
    }
}
