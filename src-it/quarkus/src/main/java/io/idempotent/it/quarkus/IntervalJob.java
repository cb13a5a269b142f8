// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.it.scenarios.Database;
import io.quarkus.scheduler.Scheduled;

/** Each node counts the interval from its own start. A run copies its record. */
@ApplicationScoped
public class IntervalJob {

    @Inject
    Database database;

    @Scheduled(every = "2s")
    @Transactional
    @Idempotent(name = "collect", period = "PT2S")
    public void collect() {
        database.update(
                "INSERT INTO jobs.run SELECT ?, reserved_at, state FROM idempotency_reservation WHERE operation = 'collect'",
                System.getenv("NODE"));
    }
}
