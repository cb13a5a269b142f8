// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

@ApplicationScoped
public class StockReports {
    @PersistenceContext
    EntityManager entities;

    @Transactional
    @Idempotent(name = "stock-report", period = "1h")
    public void writeIfDue() {
        entities.persist(new Report("stock"));
    }
}
