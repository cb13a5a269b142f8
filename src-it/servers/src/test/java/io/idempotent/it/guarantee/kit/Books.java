// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.kit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

import io.idempotent.it.scenarios.Database;

@ApplicationScoped
public class Books {
    @Inject
    Database database;

    @PersistenceContext
    EntityManager entities;

    @Transactional
    public void open(String id) {
        Sale sale = new Sale();
        sale.id = id;
        entities.persist(sale);
    }

    public void runAtUpdate(String id, Runnable callback) {
        entities.find(Sale.class, id).atUpdate = callback;
    }

    public void sell(String id) {
        entities.find(Sale.class, id).sell();
    }

    /** Writes nothing if JPA's shared cache does not have the commit yet. */
    @Transactional
    public void invoiceIfSold(String id) {
        if (entities.find(Sale.class, id).sold() == 1) {
            database.update("INSERT INTO invoice VALUES (?)", id);
        }
    }

    @Transactional
    public void invoiceAndFail(String id) {
        invoiceIfSold(id);
        throw new IllegalStateException("This invoice rolls back");
    }
}
