// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.stops;

import java.util.function.Consumer;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Adds a cart with JPA, and does not flush. */
@ApplicationScoped
public class JpaWrites implements Consumer<String> {
    @PersistenceContext
    EntityManager entities;

    @Override
    public void accept(String name) {
        entities.persist(new PlainCart(name));
    }
}
