// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Writes in the transaction of its startup, which only {@link Office} asks for. */
@Singleton
public class Catalog {
    @PersistenceContext
    EntityManager entities;

    @PostConstruct
    void fill() {
        Stock stock = new Stock();
        stock.orderNo = "sample";
        stock.sell();
        entities.persist(stock);
    }
}
