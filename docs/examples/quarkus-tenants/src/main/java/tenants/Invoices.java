// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package tenants;

import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

@ApplicationScoped
public class Invoices {
    @Inject
    EntityManager entities;

    /** Returns the id of the booking. */
    @Transactional
    @Idempotent(name = "book-invoice", key = "#{number}")
    public UUID book(long number) {
        Booking booking = new Booking();
        booking.invoice = number;
        entities.persist(booking);
        return booking.id;
    }
}
