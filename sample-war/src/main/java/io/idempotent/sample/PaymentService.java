// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.sample.ledger.Book;
import io.idempotent.sample.ledger.Receipt;

/**
 * Books each notification of a payment provider once. The notification's id is a safe key here only because the simulated
 * provider reports each payment in exactly one notification, when it is paid. Most real providers send several. For
 * those, use the payment's id and a retention of years, as docs/examples/checkout does.
 */
@ApplicationScoped
public class PaymentService {
    @Inject
    BookingService bookings;

    /**
     * A provider redelivers a notification for days. Timestamps differ between deliveries, so {@code payload} names the fields that
     * must not. Each delivery brings a new document number; the first one's is replayed.
     */
    @Transactional
    @Idempotent(
            name = "payment-callback",
            key = {"#{channel}", "#{notification.notifyId}"},
            payload = {"#{notification.orderNo}", "#{notification.amount}", "#{notification.currency}"},
            durability = Durability.DURABLE)
    public Receipt book(String channel, Notification notification, String documentNo) {
        return bookings.payment(Book.GUARDED, channel, notification, documentNo);
    }
}
