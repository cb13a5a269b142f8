// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import java.util.Objects;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

import org.jspecify.annotations.Nullable;

/** Writes with JPA. A runtime without JPA ignores this bean. */
@ApplicationScoped
public class JpaPostings implements Postings.WithJpa {
    @PersistenceContext
    @Nullable
    EntityManager entities;

    @Override
    public void write(String item, boolean flushes) {
        Posting posting = new Posting();
        posting.item = item;
        Objects.requireNonNull(entities).persist(posting);
        if (flushes) {
            entities.flush();
        }
    }
}
