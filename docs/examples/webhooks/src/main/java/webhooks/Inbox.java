// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executors;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.FailureHandler.ExponentialBackoffFailureHandler;
import com.github.kagkarlsson.scheduler.task.TaskDescriptor;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Accepted events. db-scheduler runs each on some node, and retries it until it succeeds. */
@ApplicationScoped
public class Inbox {
    private static final TaskDescriptor<String> EVENT = TaskDescriptor.of("github-event", String.class);
    private static final int THREADS = 2;

    @Resource(lookup = Database.NAME)
    DataSource database;

    @Resource
    ManagedThreadFactory threads;

    @Inject
    @ConfigProperty(name = "inbox.heartbeat")
    Duration heartbeat;

    @Inject
    Sponsorships sponsorships;

    private Scheduler scheduler;

    /** Inserts a row in the caller's transaction. */
    public void add(String deliveryId, String event) {
        scheduler.scheduleIfNotExists(EVENT.instance(deliveryId).data(event).scheduledTo(Instant.now()));
    }

    void start() {
        var task = Tasks.oneTime(EVENT)
                .onFailure(new ExponentialBackoffFailureHandler<>(Duration.ofSeconds(1)))
                .execute((stored, context) -> sponsorships.process(stored.getId(), stored.getData()));
        scheduler = Scheduler.create(database, task)
                .threads(THREADS)
                .executorService(Executors.newFixedThreadPool(THREADS, threads))
                .pollingInterval(Duration.ofMillis(500))
                .heartbeatInterval(heartbeat)
                .missedHeartbeatsLimit(6)
                .build();
        scheduler.start();
    }

    void stop() {
        scheduler.stop();
    }
}
