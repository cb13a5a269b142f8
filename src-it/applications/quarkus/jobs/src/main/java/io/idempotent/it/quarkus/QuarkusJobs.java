// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.internal.cdi.IdempotencyRuntime;
import io.idempotent.it.scenarios.ticks.TickLog;
import io.quarkus.arc.ClientProxy;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;

/** The jobs of {@code JobOutagesIT}, on the simple scheduler and on Quartz. */
@ApplicationScoped
public class QuarkusJobs {
    private static final CompletableFuture<Void> MONITOR_HELD = new CompletableFuture<>();
    private static final CompletableFuture<Boolean> UNI_RETURNED = new CompletableFuture<>();

    @Inject
    TransactionSynchronizationRegistry transaction;

    @Scheduled(cron = "*/2 * * * * ?", executeWith = Scheduled.SIMPLE)
    @TickLog.Logged
    @Transactional
    @Idempotent(name = "calendar", period = "schedule")
    public void calendar(ScheduledExecution execution) {
        TickLog.run(transaction, next(execution));
    }

    @Scheduled(every = "2s", executeWith = Scheduled.SIMPLE)
    @TickLog.Logged
    @Transactional
    @Idempotent(name = "interval", period = "schedule")
    public void interval(ScheduledExecution execution) {
        TickLog.run(transaction, next(execution));
    }

    @Scheduled(cron = "*/2 * * * * ?", executeWith = Scheduled.QUARTZ)
    @TickLog.Logged
    @Transactional
    @Idempotent(name = "calendarOnQuartz", period = "schedule")
    public void calendarOnQuartz(ScheduledExecution execution) {
        TickLog.run(transaction, next(execution));
    }

    @Scheduled(every = "2s", executeWith = Scheduled.QUARTZ)
    @TickLog.Logged
    @Transactional
    @Idempotent(name = "intervalOnQuartz", period = "schedule")
    public void intervalOnQuartz(ScheduledExecution execution) {
        TickLog.run(transaction, next(execution));
    }

    /** Has a single tick. The delay gives Quartz time to delete the trigger. */
    @Scheduled(cron = "${last.tick}", timeZone = "UTC", executionMaxDelay = "1s", executeWith = Scheduled.QUARTZ)
    @TickLog.Logged
    @Transactional
    @Idempotent(name = "last", period = "schedule")
    public void last() {
        TickLog.run(transaction, 0);
    }

    /** Is called as soon as the scheduler starts, which is before the library starts. */
    @Scheduled(every = "1h", executeWith = Scheduled.QUARTZ)
    @TickLog.Logged
    @Idempotent(name = "reactive", period = "schedule")
    public Uni<Void> reactive() {
        System.out.println("The Uni job runs on the event loop: " + Context.isOnEventLoopThread());
        return Uni.createFrom().voidItem();
    }

    /** Schedules the single tick of {@link #last}, just before the scheduler reads its settings. */
    static void scheduleLastTick(@Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE - 1) StartupEvent event) {
        ZonedDateTime soon = ZonedDateTime.now(ZoneOffset.UTC).plusSeconds(30);
        System.setProperty(
                "last.tick", DateTimeFormatter.ofPattern("s m H d M ? u").format(soon));
    }

    /** Holds the monitor of the library's start, as a slow start does, until the Uni job has left the event loop. */
    static void delayLibrary(
            @Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE + 1) StartupEvent event,
            IdempotencyRuntime library) {
        synchronized (ClientProxy.unwrap(library)) {
            MONITOR_HELD.complete(null);
            System.out.println("The event loop is free: "
                    + UNI_RETURNED.completeOnTimeout(false, 2, TimeUnit.MINUTES).join());
        }
    }

    private static long next(ScheduledExecution execution) {
        return execution.getTrigger().getNextFireTime().toEpochMilli();
    }

    /** Logs the calls of the schedulers. No call reaches the library before {@link #delayLibrary} has its monitor. */
    @TickLog.Logged
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE)
    public static class Logging {
        @AroundInvoke
        Object log(InvocationContext job) throws Exception {
            MONITOR_HELD.join();
            long next = job.getParameters().length == 0 ? 0 : next((ScheduledExecution) job.getParameters()[0]);
            Object result = TickLog.call(job.getMethod().getName(), next, job::proceed);
            if (result instanceof Uni) {
                UNI_RETURNED.complete(true);
            }
            return result;
        }
    }
}
