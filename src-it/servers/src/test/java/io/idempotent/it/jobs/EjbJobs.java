// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.jobs;

import java.util.Date;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Priority;
import jakarta.annotation.Resource;
import jakarta.ejb.Lock;
import jakarta.ejb.LockType;
import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.Timeout;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundTimeout;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.it.scenarios.ticks.TickLog;

/** The EJB timers of {@code JobOutagesIT}. Each timer's info names its job. */
@Singleton
@Startup
@Lock(LockType.READ)
@TickLog.Logged
public class EjbJobs {
    private final AtomicInteger failures = new AtomicInteger();

    @Resource
    TimerService timers;

    @Resource
    TransactionSynchronizationRegistry transaction;

    @Resource(lookup = "java:app/AppName")
    String node;

    @Inject
    Joining joining;

    /** The interval timers of the two nodes fire half an interval apart. */
    @PostConstruct
    void start() {
        long offset = node.contains("one") ? 0 : TickLog.GAP / 2;
        long first = TickLog.GAP - System.currentTimeMillis() % TickLog.GAP + offset;
        timers.createIntervalTimer(first, TickLog.GAP, new TimerConfig("interval", false));
        timers.createSingleActionTimer(first, new TimerConfig("single", false));
        if (System.getenv("PERSISTENT_TIMER") != null) {
            timers.createSingleActionTimer(first, new TimerConfig("persistent", true));
        }
    }

    @Timeout
    @Idempotent(name = "timeout", key = "#{timer.info}", period = "schedule")
    public void timeout(Timer timer) {
        TickLog.run(transaction, next(timer));
    }

    @Schedule(info = "calendar", hour = "*", minute = "*", second = "*/2", persistent = false)
    @Idempotent(name = "calendar", period = "schedule")
    public void calendar(Timer timer) {
        TickLog.run(transaction, next(timer));
    }

    @Schedule(info = "joining", hour = "*", minute = "*", second = "*/2", persistent = false)
    public void delegating(Timer timer) {
        joining.run(node, timer, () -> TickLog.run(transaction, next(timer)));
    }

    /** The lease outlasts the pause. Otherwise the retry could fail in the outage, and Payara would delete the timer. */
    @Schedule(info = "slow", hour = "*", minute = "*", second = "*/2", persistent = false)
    @Idempotent(name = "slow", period = "schedule", lease = "20s")
    public void slow(Timer timer) {
        TickLog.run(transaction, next(timer));
        try {
            Thread.sleep(TickLog.GAP * 9 / 4);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Fails for its first tick on each node, and for the server's retry of that tick. */
    @Schedule(info = "failing", hour = "*", minute = "*", second = "*/2", persistent = false)
    public void failing(Timer timer) {
        joining.throttled(node, () -> {
            if (failures.incrementAndGet() <= 2) {
                throw new IllegalStateException("The job fails as planned");
            }
            TickLog.run(transaction, next(timer));
        });
    }

    private static long next(Timer timer) {
        return timer.isCalendarTimer() || timer.getInfo().equals("interval")
                ? timer.getNextTimeout().toInstant().toEpochMilli()
                : 0;
    }

    /** Jobs that claim their keys in the transaction of the timer's method. */
    @ApplicationScoped
    public static class Joining {
        @Transactional
        @Idempotent(name = "joining", key = "#{key}", period = "schedule")
        public void run(String key, Timer timer, Runnable work) {
            work.run();
        }

        @Transactional
        @Idempotent(name = "throttled", key = "#{key}", period = "1s")
        public void throttled(String key, Runnable work) {
            work.run();
        }
    }

    /** Logs the calls of the timers. */
    @TickLog.Logged
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE)
    public static class Logging {
        private static final AtomicLong LAST_CALL = new AtomicLong(Long.MAX_VALUE);
        private static volatile boolean hasPaused;

        @AroundTimeout
        Object log(InvocationContext timeout) throws Exception {
            Timer timer = (Timer) timeout.getTimer();
            if (timer.getClass().getName().startsWith("org.jboss.")
                    && timer.getInfo().equals("interval")) {
                overshootAfterPause(timer);
            }
            return TickLog.call(timer.getInfo().toString(), next(timer), timeout::proceed);
        }

        /**
         * Stages a race in WildFly. If two missed ticks of a timer reach its thread pool, the second one moves the next
         * timeout an interval too far. That error can last for many ticks, and here it always does.
         */
        private static void overshootAfterPause(Timer timer) throws ReflectiveOperationException {
            long now = System.currentTimeMillis();
            if (now - LAST_CALL.getAndSet(now) > 3 * TickLog.GAP) {
                hasPaused = true;
            }
            if (hasPaused && timer.getTimeRemaining() <= TickLog.GAP) {
                Date tooLate = Date.from(timer.getNextTimeout().toInstant().plusMillis(TickLog.GAP));
                timer.getClass().getMethod("setNextTimeout", Date.class).invoke(timer, tooLate);
            }
        }
    }
}
