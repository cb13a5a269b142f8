// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.restarts;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.WhenSucceeded;

/** Ships orders, and changes their parcels under a lock. */
@ApplicationScoped
public class Parcels {
    @PersistenceContext
    EntityManager entities;

    @Transactional
    @Idempotent(name = "on-order", key = "#{order}")
    public void ship(long order) {
        entities.persist(new Parcel(order));
    }

    @Transactional
    @Idempotent(name = "parcel", key = "#{order}", whenSucceeded = WhenSucceeded.RUN_AGAIN)
    public void addWeight(long order) {
        entities.find(Parcel.class, order).addWeight();
    }
}
