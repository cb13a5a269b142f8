// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.outbox;

import java.time.Duration;
import java.util.concurrent.CancellationException;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

/** Records each effect. The table has no unique constraint, which would hide a duplicate. */
@ApplicationScoped
public class Journal {
    @PersistenceContext
    EntityManager entities;

    @Transactional
    public void add(String kind, String order) {
        entities.persist(new Entry(kind, order));
    }

    /** Holds a write open beside the other deliveries, and then rolls it back. None of theirs may share its fate. */
    @Transactional
    public void addAndRollBack(String order, Duration pause) throws InterruptedException {
        entities.persist(new Entry("rolled back", order));
        entities.flush();
        Thread.sleep(pause);
        throw new CancellationException();
    }
}
