// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.cmt.app;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import javax.sql.DataSource;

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

/** Idempotent work with JPA, in transactions of CDI. */
@ApplicationScoped
public class Purchases {

    private static final int DEFAULT_POOL_SIZE = 32;

    @Resource(lookup = "java:comp/DefaultDataSource")
    DataSource pool;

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

    /** JPA keeps its connection open from the flush to the end of the transaction. */
    @Transactional
    @Idempotent(name = "flushed-purchase", key = "#{key}")
    public String buyAndFlush(String key) {
        Purchase purchase = new Purchase();
        entities.persist(purchase);
        entities.flush();
        return purchase.getId();
    }

    /** Keeps all connections but one from the pool while a step runs. Another thread takes them, so that no transaction enlists them. */
    public <T> T withOneConnectionLeft(Supplier<T> step) throws Exception {
        FutureTask<List<Connection>> taking = new FutureTask<>(() -> {
            List<Connection> taken = new ArrayList<>();
            while (taken.size() < DEFAULT_POOL_SIZE - 1) {
                taken.add(pool.getConnection());
            }
            return taken;
        });
        new Thread(taking).start();
        List<Connection> taken = taking.get();
        try {
            return step.get();
        } finally {
            for (Connection connection : taken) {
                connection.close();
            }
        }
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
