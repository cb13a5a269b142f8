// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.FailureHandler.ExponentialBackoffFailureHandler;
import com.github.kagkarlsson.scheduler.task.Task;
import com.github.kagkarlsson.scheduler.task.TaskDescriptor;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import io.quarkus.runtime.Shutdown;
import io.quarkus.runtime.Startup;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Stores messages for after the commit. db-scheduler sends each from some node, and retries until that succeeds. */
@ApplicationScoped
public class Outbox {
    private static final TaskDescriptor<String> MESSAGE = TaskDescriptor.of("order-message", String.class);

    private final Scheduler scheduler;

    /** Builds the scheduler here, because a consumer can add a message before {@link #start} has run. */
    Outbox(DataSource database, Publisher publisher, @ConfigProperty(name = "outbox.heartbeat") Duration heartbeat) {
        Task<String> send = Tasks.oneTime(MESSAGE)
                .onFailure(new ExponentialBackoffFailureHandler<>(Duration.ofSeconds(1)))
                .execute((stored, context) -> publisher.send(stored.getId(), stored.getData()));
        scheduler = Scheduler.create(database, send)
                .pollingInterval(Duration.ofMillis(500))
                .heartbeatInterval(heartbeat)
                .missedHeartbeatsLimit(6)
                .shutdownMaxWait(Duration.ofSeconds(5))
                .build();
    }

    /** Inserts a row in the caller's transaction, and throws if the caller has none. */
    @Transactional(TxType.MANDATORY)
    public void add(String json) {
        String id = UUID.randomUUID().toString();
        scheduler.scheduleIfNotExists(MESSAGE.instance(id).data(json).scheduledTo(Instant.now()));
    }

    @Startup
    void start() {
        scheduler.start();
    }

    @Shutdown
    void stop() {
        scheduler.stop();
    }
}
