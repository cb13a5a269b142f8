// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.TypedQuery;

/** The business logic. It has no duplicate check of its own. */
@ApplicationScoped
public class Ledger {
    @PersistenceContext
    EntityManager entities;

    public void add(String order, BigDecimal amount) {
        entities.persist(new Booking(order, amount));
    }

    /** Returns the sum of the account's rows, and locks the rows until the transaction ends. */
    public BigDecimal lockBalance(String account) {
        TypedQuery<Booking> bookings =
                entities.createQuery("SELECT b FROM Booking b WHERE b.orderNo = :orderNo", Booking.class);
        bookings.setParameter("orderNo", account).setLockMode(LockModeType.PESSIMISTIC_WRITE);
        // The first read waits for the lock. Only the second sees the rows that the lock's last owner has added.
        bookings.getResultList();
        BigDecimal balance = BigDecimal.ZERO;
        for (Booking booking : bookings.getResultList()) {
            balance = balance.add(booking.amount);
        }
        return balance;
    }

    public long rows(String order) {
        return entities.createQuery("SELECT COUNT(b) FROM Booking b WHERE b.orderNo = :orderNo", Long.class)
                .setParameter("orderNo", order)
                .getSingleResult();
    }
}
