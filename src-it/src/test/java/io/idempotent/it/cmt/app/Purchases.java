// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.cmt.app;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/** Guarded work with JPA, in transactions of CDI. */
@ApplicationScoped
public class Purchases {

    @PersistenceContext
    EntityManager entities;

    @Resource
    TransactionSynchronizationRegistry transaction;

    @Inject
    Event<Runnable> steps;

    @Transactional
    @Idempotent(name = "purchase", key = "#{key}")
    public Purchase buy(String key) {
        Purchase purchase = new Purchase();
        entities.persist(purchase);
        return purchase;
    }

    public boolean exists(Purchase purchase) {
        return entities.find(Purchase.class, purchase.getId()) != null;
    }

    /** Takes a step once the commit has begun, and lets the commit fail. */
    @Transactional
    public void duringFailingCommit(Runnable step) {
        steps.fire(step);
    }

    void take(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Runnable step) {
        step.run();
        transaction.setRollbackOnly();
    }
}
