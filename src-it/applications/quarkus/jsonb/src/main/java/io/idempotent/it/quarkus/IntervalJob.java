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

/** Each node counts the interval from its own start. A run copies its record. */
@ApplicationScoped
@CallTime.Noted
public class IntervalJob {

    @Inject
    Database database;

    @Scheduled(every = "2s")
    @Transactional
    @Idempotent(name = "collect", period = "schedule")
    public void collect() {
        copy("collect");
    }

    @Scheduled(every = "2s", executionMaxDelay = "1500ms")
    @Transactional
    @Idempotent(name = "delayed", period = "schedule")
    public void delayed(ScheduledExecution execution) {
        copy("delayed");
    }

    @Scheduled(cron = "*/2 * * * * ?", executionMaxDelay = "1500ms")
    @Transactional
    @Idempotent(name = "calendar", period = "schedule")
    public void calendar() {
        copy("calendar");
    }

    @Scheduled(cron = "*/2 * * * * ?")
    @Transactional
    @Idempotent(name = "throttled", period = "1h")
    public void throttled() {
        copy("throttled");
    }

    private void copy(String job) {
        database.update(
                "INSERT INTO jobs.run SELECT ?, CAST(? AS BIGINT), reserved_at, state, operation FROM idempotency_reservation"
                        + " WHERE operation = ?",
                System.getenv("NODE"),
                CallTime.millis(),
                job);
    }
}
