// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample.demo;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.sample.BookingService;
import io.idempotent.sample.Notification;
import io.idempotent.sample.PaymentService;
import io.idempotent.sample.ledger.Book;
import io.idempotent.sample.ledger.Receipt;

/** {@link PaymentService} with one commit instead of two: the record is written in the booking's transaction alone. */
@ApplicationScoped
class ClaimedPaymentService {
    @Inject
    BookingService bookings;

    @Transactional
    @Idempotent(
            name = "claimed-payment-callback",
            // PaymentService explains why this key is safe only with the simulated provider.
            key = {"#{channel}", "#{notification.notifyId}"},
            payload = {"#{notification.orderNo}", "#{notification.amount}", "#{notification.currency}"},
            durability = Durability.CLAIMED)
    public Receipt book(String channel, Notification notification, String documentNo) {
        return bookings.payment(Book.GUARDED, channel, notification, documentNo);
    }
}
