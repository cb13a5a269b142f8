// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.math.BigDecimal;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;

/** The business logic. It has no duplicate check of its own. */
@ApplicationScoped
public class Ledger {
    @Inject
    EntityManager entities;

    public void add(String number, BigDecimal amount) {
        entities.persist(new Booking(number, amount));
    }
}
