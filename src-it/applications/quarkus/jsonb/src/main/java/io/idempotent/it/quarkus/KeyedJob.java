// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.it.scenarios.Database;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;

/** One method serves two triggers. A run copies its record. */
@ApplicationScoped
@CallTime.Noted
public class KeyedJob {

    @Inject
    Database database;

    @Scheduled(identity = "even", cron = "*/2 * * * * ?")
    @Scheduled(identity = "odd", cron = "1/2 * * * * ?")
    @Transactional
    @Idempotent(name = "several", key = "#{execution.trigger.id}", period = "schedule")
    public void several(ScheduledExecution execution) {
        database.update(
                "INSERT INTO jobs.run SELECT ?, CAST(? AS BIGINT), reserved_at, state, key_text FROM idempotency_reservation"
                        + " WHERE key_text = ?",
                System.getenv("NODE"),
                CallTime.millis(),
                execution.getTrigger().getId());
    }
}
