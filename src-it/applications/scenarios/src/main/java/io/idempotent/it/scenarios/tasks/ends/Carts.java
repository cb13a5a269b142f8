// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks.ends;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

import io.idempotent.AfterCommitTasks;

/** Writes carts through JPA, and never flushes them. */
@ApplicationScoped
public class Carts {
    private final Map<String, CountDownLatch> tasksByName = new ConcurrentHashMap<>();

    @PersistenceContext
    EntityManager entities;

    @Inject
    AfterCommitTasks afterCommit;

    @Inject
    Event<Cart> lateCarts;

    @Inject
    Carts self;

    public Cart add(String name) {
        Cart cart = new Cart(name, 1);
        entities.persist(cart);
        return cart;
    }

    @Transactional
    public void addInTransaction(String name, Runnable pause) {
        add(name);
        pause.run();
    }

    /**
     * Adds a cart, and prepares the ending. The test has inserted the carts whose ids are the name with "-1" and "-2".
     *
     * @param connections the size of the pool
     */
    public Cart write(Ending ending, String name, int connections) {
        return switch (ending) {
            case COMMIT -> add(name);
            case CONSTRAINT -> {
                entities.persist(new Cart(name, -1));
                yield add(name);
            }
            case STALE_VERSION -> updateWithStaleVersion(name);
            case QUERYING_GETTER -> {
                Cart cart = entities.find(Cart.class, name + "-1");
                cart.getItems().add(new CartItem(cart));
                yield cart;
            }
            case MERGED_CART -> {
                Cart cart = new Cart(name, 1);
                cart.getItems().add(new CartItem(cart));
                yield entities.merge(cart);
            }
            case STATIC_GETTER -> {
                Cart cart = entities.find(Cart.class, name + "-1");
                cart.getFees().add(new CartFee());
                cart.raiseAmount();
                yield cart;
            }
            case TASK -> {
                Cart cart = add(name);
                addTask(name, connections);
                yield cart;
            }
            case TASK_BEFORE_JPA -> {
                Cart cart = new Cart(name, 1);
                addTask(name, connections);
                lateCarts.fire(cart);
                yield cart;
            }
        };
    }

    void persistLate(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Cart cart) {
        entities.persist(cart);
    }

    private Cart updateWithStaleVersion(String name) {
        Cart returned = entities.find(Cart.class, name + "-1");
        Cart stale = entities.find(Cart.class, name + "-2");
        entities.createNativeQuery("UPDATE cart SET version = version + 1 WHERE id = ?1")
                .setParameter(1, name + "-2")
                .executeUpdate();
        returned.raiseAmount();
        stale.raiseAmount();
        add(name);
        return returned;
    }

    /** No task writes until as many have begun as the pool has connections. If each still holds one, none gets another. */
    private void addTask(String name, int connections) {
        CountDownLatch begun = tasksByName.computeIfAbsent(name, any -> new CountDownLatch(connections));
        afterCommit.run(() -> {
            begun.countDown();
            try {
                if (begun.await(1, TimeUnit.MINUTES)) {
                    self.addInTransaction(name + "-task", () -> {});
                }
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Counts the items of a cart that has one. A query on a second connection would miss it during the commit. */
    public long countItems(Cart cart) {
        long count = entities.createQuery("SELECT COUNT(i) FROM CartItem i WHERE i.cart = :cart", Long.class)
                .setParameter("cart", cart)
                .getSingleResult();
        if (count == 0) {
            System.getLogger("carts").log(System.Logger.Level.WARNING, "A query has missed an item");
        }
        return count;
    }
}
