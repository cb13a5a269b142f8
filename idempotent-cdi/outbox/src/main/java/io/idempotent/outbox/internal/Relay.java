// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox.internal;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerBuilder;
import com.github.kagkarlsson.scheduler.logging.LogLevel;
import com.github.kagkarlsson.scheduler.serializer.Serializer;
import com.github.kagkarlsson.scheduler.task.Execution;
import com.github.kagkarlsson.scheduler.task.ExecutionComplete;
import com.github.kagkarlsson.scheduler.task.ExecutionOperations;
import com.github.kagkarlsson.scheduler.task.Task;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import io.idempotent.internal.server.NamingContext;
import io.idempotent.internal.support.settings.Settings;

/** Lets db-scheduler pick the due messages, pass them to their handlers, and delete or retry them. Thread-safe. */
final class Relay {
    private static final System.Logger LOG = System.getLogger("io.idempotent.outbox");
    private static final int THREADS = 8;
    private static final int HEARTBEATS_PER_LEASE = 6;
    private static final Duration FIRST_DELAY = Duration.ofSeconds(1);
    private static final Duration LONGEST_DELAY = Duration.ofMinutes(5);

    /** db-scheduler would otherwise delete the messages that have had no handler for two weeks. */
    private static final Duration NEVER = Duration.ofDays(365_000);

    private final Handlers handlers;
    private final NamingContext naming;
    private final Scheduler scheduler;

    Relay(OutboxTable table, Handlers handlers, Settings settings, ThreadFactory threads, NamingContext naming) {
        this.handlers = handlers;
        this.naming = naming;
        List<Task<?>> tasks =
                handlers.types().stream().<Task<?>>map(this::createTask).toList();
        SchedulerBuilder builder = Scheduler.create(table.database().source(), tasks)
                .tableName(table.name())
                .jdbcCustomization(table.dialect())
                .serializer(new RawBytes())
                .threads(THREADS)
                .executorService(Executors.newFixedThreadPool(THREADS, threads))
                .dueExecutor(Executors.newSingleThreadExecutor(threads))
                .housekeeperExecutor(Executors.newScheduledThreadPool(2, threads))
                .pollingInterval(FIRST_DELAY)
                .heartbeatInterval(settings.lease().dividedBy(HEARTBEATS_PER_LEASE))
                .missedHeartbeatsLimit(HEARTBEATS_PER_LEASE)
                .deleteUnresolvedAfter(NEVER)
                .failureLogging(LogLevel.OFF, false)
                .addSchedulerListener(new RelayFailures(table.name()))
                // db-scheduler waits this long before it interrupts the handlers, and as long again afterwards.
                .shutdownMaxWait(settings.shutdownTimeout().dividedBy(2));
        if (table.dialect().supportsSingleStatementLockAndFetch()) {
            // Pick no more messages than there are threads, because a picked message has no heartbeat while it waits.
            builder.pollUsingLockAndFetch(0.5, 1.0);
        }
        scheduler = builder.build();
    }

    private Task<byte[]> createTask(MessageType type) {
        return Tasks.oneTime(type.name(), byte[].class)
                .onFailure(Relay::retryLater)
                .execute((message, _) -> deliver(message));
    }

    /** The future carries the handler's exception past the server's proxy, which would wrap it twice. */
    private void deliver(TaskInstance<byte[]> message) {
        FutureTask<Boolean> delivery =
                new FutureTask<>(() -> handlers.deliver(message.getTaskName(), message.getId(), message.getData()));
        naming.run(delivery);
        if (delivery.state() != Future.State.SUCCESS) {
            throw new CompletionException(delivery.exceptionNow());
        }
    }

    private static void retryLater(ExecutionComplete failed, ExecutionOperations<byte[]> row) {
        Execution message = failed.getExecution();
        Duration delay = delayAfter(message.consecutiveFailures + 1);
        LOG.log(
                Level.WARNING,
                "Delivery " + (message.consecutiveFailures + 1) + " of a message of " + message.getTaskName()
                        + " has failed, and is retried in " + delay.toSeconds() + " s. PendingMessages lists it.",
                failed.getCause()
                        .map(each -> each instanceof CompletionException ? each.getCause() : each)
                        .orElse(null));
        row.reschedule(failed, failed.getTimeDone().plus(delay));
    }

    static Duration delayAfter(int failures) {
        double doubled = Math.scalb((double) FIRST_DELAY.toSeconds(), failures - 1);
        return Duration.ofSeconds((long) Math.min(doubled, (double) LONGEST_DELAY.toSeconds()));
    }

    void start() {
        scheduler.start();
    }

    /** Looks for due messages now, instead of at the next poll. */
    void wake() {
        scheduler.triggerCheckForDueExecutions();
    }

    /** Picks no more messages, and waits for the running deliveries. */
    void stop() {
        scheduler.stop();
    }

    /** Replaces db-scheduler's default, Java serialization, which would run whatever a row names. */
    private static final class RawBytes implements Serializer {
        @Override
        public byte[] serialize(Object data) {
            return (byte[]) data;
        }

        @Override
        public <T> T deserialize(Class<T> type, byte[] data) {
            return type.cast(data);
        }
    }
}
