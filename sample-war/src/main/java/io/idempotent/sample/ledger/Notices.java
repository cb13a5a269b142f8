// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample.ledger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.outbox.OutboxHandler;

/** Gets the outbox's messages after their commit. A table stands for the system that they are sent to. */
@ApplicationScoped
public class Notices implements OutboxHandler<PaymentBooked> {
    @Inject
    Database database;

    /** A crash can repeat a delivery, so the receiver ignores an id that it has. */
    @Override
    @Transactional
    public void deliver(String id, PaymentBooked payment) {
        if (count("id", id) == 0) {
            database.update(
                    "INSERT INTO delivered (id, book, order_no, amount, currency) VALUES (?, ?, ?, ?, ?)",
                    id,
                    payment.book().label(),
                    payment.orderNo(),
                    payment.amount(),
                    payment.currency());
        }
    }

    long countDelivered(Book book) {
        return count("book", book.label());
    }

    private long count(String column, String value) {
        String sql = "SELECT COUNT(*) FROM delivered WHERE " + column + " = ?";
        return database.query(1, row -> row.getLong(1), sql, value).getFirst();
    }
}
