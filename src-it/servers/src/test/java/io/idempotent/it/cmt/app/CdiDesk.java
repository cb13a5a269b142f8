// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.cmt.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import io.idempotent.Durability;
import io.idempotent.IdempotencyKey;
import io.idempotent.Idempotent;

/** Books in transactions that no EJB begins. */
@ApplicationScoped
public class CdiDesk {
    @Inject
    Books books;

    @PersistenceContext
    EntityManager entities;

    @Idempotent(payload = {})
    @Transactional
    public void required(@IdempotencyKey String key, boolean fails) {
        book(key, fails);
    }

    @Idempotent(
            durability = Durability.DURABLE,
            payload = {})
    @Transactional
    public void reserved(@IdempotencyKey String key, boolean fails) {
        book(key, fails);
    }

    @Idempotent(payload = {})
    @Transactional(TxType.REQUIRES_NEW)
    public void requiresNew(@IdempotencyKey String key, boolean fails) {
        book(key, fails);
    }

    @Transactional
    public void inTransaction(Runnable work) {
        work.run();
    }

    public void book(String key, boolean fails) {
        books.add(key);
        entities.createNativeQuery("INSERT INTO booking VALUES (?)")
                .setParameter(1, "jpa-" + key)
                .executeUpdate();
        if (fails) {
            throw new IllegalArgumentException("declined");
        }
    }
}
