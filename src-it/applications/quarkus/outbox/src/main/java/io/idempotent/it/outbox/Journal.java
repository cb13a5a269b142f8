// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.outbox;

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
}
