// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench.war;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.it.bench.war.OrderApplication.Order;

/** The JPA endpoints. Each reads five articles, updates one, inserts two rows, and returns an entity. */
@Path("orders/jpa")
@ApplicationScoped
@Consumes("application/json")
@Produces("application/json")
public class PurchaseResource {
    /** The number of rows in the table of articles. */
    public static final int ARTICLES = 10_000;

    private static final int READS = 5;

    @PersistenceContext
    EntityManager entities;

    @Inject
    ReservingInbox inbox;

    @POST
    @Path("plain")
    @Transactional
    public Purchase plain(Order order) {
        return buy(order);
    }

    @POST
    @Path("inbox")
    public byte[] withInbox(@HeaderParam("Idempotency-Key") String key, Order order) throws SQLException {
        return ReservingInbox.runOnce(inbox, key, order, () -> inbox.inTransaction(() -> buyAndStore(key, order)));
    }

    @POST
    @Path("header")
    @Transactional
    @Idempotent(name = "purchase-by-header", type = KeyType.HEADER)
    public Purchase withHeaderKey(Order order) {
        return buy(order);
    }

    /**
     * The inbox must flush, or it would store the purchase without its id. It writes through JPA, because Payara's pool
     * would block a request for another connection while all of its connections are in transactions.
     */
    private byte[] buyAndStore(String key, Order order) {
        Purchase purchase = buy(order);
        entities.flush();
        byte[] response = inbox.serialize(purchase);
        entities.createNativeQuery(ReservingInbox.STORE)
                .setParameter(1, response)
                .setParameter(2, key)
                .executeUpdate();
        return response;
    }

    private Purchase buy(Order order) {
        List<Article> articles = ThreadLocalRandom.current()
                .ints(READS, 0, ARTICLES)
                .mapToObj(id -> entities.find(Article.class, id))
                .toList();
        entities.createNativeQuery("INSERT INTO ledger DEFAULT VALUES").executeUpdate();
        articles.get(0).sellOne();
        Purchase purchase = new Purchase(
                order.id(), articles.stream().mapToInt(Article::getPrice).sum());
        entities.persist(purchase);
        return purchase;
    }
}
