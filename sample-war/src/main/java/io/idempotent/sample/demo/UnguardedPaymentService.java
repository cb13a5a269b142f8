// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample.demo;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.sample.BookingService;
import io.idempotent.sample.Notification;
import io.idempotent.sample.PaymentService;
import io.idempotent.sample.ledger.Book;
import io.idempotent.sample.ledger.Receipt;

/** {@link PaymentService} without {@code @Idempotent}. */
@ApplicationScoped
class UnguardedPaymentService {
    @Inject
    BookingService bookings;

    @Transactional
    public Receipt book(String channel, Notification notification, String documentNo) {
        return bookings.payment(Book.UNGUARDED, channel, notification, documentNo);
    }
}
