// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;

import io.idempotent.Idempotent;
import io.idempotent.it.scenarios.Database;
import io.idempotent.it.scenarios.ShutdownResource;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Scheduler;
import io.smallrye.reactive.messaging.annotations.Blocking;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** A job and a consumer that run into the shutdown. */
@ApplicationScoped
public class HeldCalls {
    @Inject
    ShutdownResource calls;

    @Inject
    Scheduler scheduler;

    @Inject
    Database database;

    @Channel("held")
    Emitter<String> messages;

    void start(@Observes ShutdownResource.Start start) {
        scheduler
                .newJob(start.key())
                .setInterval("1h")
                .setTask(execution -> job(start.key()))
                .schedule();
        messages.send(start.key());
    }

    @Idempotent(name = "held-job", key = "#{key}", period = "PT1H")
    public void job(String key) {
        calls.hold(key);
    }

    /** Records when the scheduler has fired, so that a test can see whether it does so during a shutdown. */
    @Scheduled(every = "1s")
    void tick(ScheduledExecution execution) {
        database.update(
                "INSERT INTO jobs.run (node, started_at, state, job) VALUES (?, ?, 'S', 'tick')",
                System.getenv("NODE"),
                String.valueOf(execution.getFireTime().toEpochMilli()));
    }

    @Incoming("held")
    @Blocking(ordered = false)
    public void consume(String key) {
        calls.consume(key);
    }
}
