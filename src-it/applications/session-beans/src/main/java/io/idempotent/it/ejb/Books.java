// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

import jakarta.ejb.Stateless;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Writes in the transaction of its caller. */
@Stateless
public class Books {
    @PersistenceContext
    EntityManager entities;

    public void open(String order) {
        Stock stock = new Stock();
        stock.orderNo = order;
        entities.persist(stock);
    }

    public void book(String order) {
        Purchase purchase = new Purchase();
        purchase.orderNo = order;
        entities.persist(purchase);
    }

    public void sell(String order) {
        entities.find(Stock.class, order).sell();
    }

    public long count(String order) {
        return entities.find(Stock.class, order).sold()
                + entities.createQuery("SELECT COUNT(p) FROM Purchase p WHERE p.orderNo = :no", Long.class)
                        .setParameter("no", order)
                        .getSingleResult();
    }
}
