// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.FailureHandler.ExponentialBackoffFailureHandler;
import com.github.kagkarlsson.scheduler.task.Task;
import com.github.kagkarlsson.scheduler.task.TaskDescriptor;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Stores work for after the commit. db-scheduler runs each task on some node, and retries it until it succeeds. */
@ApplicationScoped
public class TaskQueue {
    /** Processes an event that GitHub has delivered. */
    static final TaskDescriptor<String> INBOX = TaskDescriptor.of("github-event", String.class);

    /** Publishes a message about an order. */
    static final TaskDescriptor<String> OUTBOX = TaskDescriptor.of("order-message", String.class);

    private static final int THREADS = 2;

    @Resource(lookup = Database.NAME)
    DataSource database;

    @Resource
    ManagedThreadFactory threads;

    @Inject
    @ConfigProperty(name = "tasks.heartbeat")
    Duration heartbeat;

    @Inject
    Sponsorships sponsorships;

    @Inject
    Publisher publisher;

    private Scheduler scheduler;

    /** Inserts a row in the caller's transaction. */
    public void add(TaskDescriptor<String> kind, String id, String data) {
        scheduler.scheduleIfNotExists(kind.instance(id).data(data).scheduledTo(Instant.now()));
    }

    void start() {
        scheduler = Scheduler.create(database, task(INBOX, sponsorships::process), task(OUTBOX, publisher::send))
                .threads(THREADS)
                .executorService(Executors.newFixedThreadPool(THREADS, threads))
                .pollingInterval(Duration.ofMillis(500))
                .heartbeatInterval(heartbeat)
                .missedHeartbeatsLimit(6)
                .build();
        scheduler.start();
    }

    private static Task<String> task(TaskDescriptor<String> kind, BiConsumer<String, String> work) {
        return Tasks.oneTime(kind)
                .onFailure(new ExponentialBackoffFailureHandler<>(Duration.ofSeconds(1)))
                .execute((stored, context) -> work.accept(stored.getId(), stored.getData()));
    }

    void stop() {
        scheduler.stop();
    }
}
