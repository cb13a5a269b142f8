// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import java.util.List;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

/** Stores what happens to each order. If the caller has no transaction, each write commits at once. */
@ApplicationScoped
@Transactional
public class Journal {
    @PersistenceContext
    EntityManager entities;

    public Entry add(String order, String text) {
        Entry entry = new Entry(order, text);
        entities.persist(entry);
        return entry;
    }

    @Transactional(TxType.REQUIRES_NEW)
    public void addInNewTransaction(String order, String text) {
        add(order, text);
    }

    public void addAndFlush(String order, String text) {
        add(order, text);
        entities.flush();
    }

    public List<String> read(String order) {
        return entities.createQuery(
                        "SELECT e.text FROM Entry e WHERE e.orderNo = :orderNo ORDER BY e.text", String.class)
                .setParameter("orderNo", order)
                .getResultList();
    }

    public boolean isPlaced(String order) {
        return read(order).contains("placed");
    }
}
