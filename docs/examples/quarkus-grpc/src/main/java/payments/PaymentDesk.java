// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.WhenInProgress;
import payments.api.Payment;
import payments.api.Receipt;

/** Books each payment once. It returns its result and throws its failures, so that the library sees both. */
@ApplicationScoped
public class PaymentDesk {
    @Inject
    EntityManager entities;

    @Transactional
    @Idempotent(
            name = "pay",
            key = "#{key}",
            payload = "#{payment}",
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = "10s")
    public Receipt pay(String key, Payment payment) {
        if (payment.getAccount().isBlank() || payment.getAccount().length() > 64 || payment.getCents() <= 0) {
            throw new InvalidPaymentException(
                    "A payment needs an account of at most 64 characters, and a positive amount.");
        }
        Booking booking = new Booking(payment.getAccount(), payment.getCents());
        entities.persist(booking);
        return Receipt.newBuilder().setNumber(booking.id.toString()).build();
    }
}
