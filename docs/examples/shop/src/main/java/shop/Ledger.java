// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** The business logic. It has no duplicate check of its own. */
@ApplicationScoped
public class Ledger {
    @PersistenceContext
    EntityManager entities;

    public void add(String order, BigDecimal amount) {
        entities.persist(new Booking(order, amount));
    }

    public long rows(String order) {
        return entities.createQuery("SELECT COUNT(b) FROM Booking b WHERE b.orderNo = :orderNo", Long.class)
                .setParameter("orderNo", order)
                .getSingleResult();
    }
}
