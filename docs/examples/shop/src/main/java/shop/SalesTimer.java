// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

import io.idempotent.Idempotent;

@Singleton
public class SalesTimer {
    @PersistenceContext
    EntityManager entities;

    @Schedule(hour = "*", minute = "*", timezone = "UTC", persistent = false)
    @Idempotent(name = "sales-report", period = "schedule")
    public void writeReport() {
        entities.persist(new Report("sales"));
    }
}
