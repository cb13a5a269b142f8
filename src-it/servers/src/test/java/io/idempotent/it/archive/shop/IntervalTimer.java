// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.shop;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Priority;
import jakarta.annotation.Resource;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJBException;
import jakarta.ejb.Lock;
import jakarta.ejb.LockType;
import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.Timeout;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;
import jakarta.interceptor.AroundTimeout;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;

import io.idempotent.Idempotent;

/** Each node counts the interval from its own start. A run copies its record. */
@Singleton
@Startup
@DependsOn("MigratingSingleton")
@Lock(LockType.READ)
@IntervalTimer.Delayed
public class IntervalTimer {
    /** When the calling thread's timer has called its job. A busy store can delay the run itself by several ticks. */
    private static final ThreadLocal<Long> CALLED_AT = new ThreadLocal<>();

    @Resource(lookup = Shop.DATASOURCE)
    DataSource database;

    @Resource
    TimerService timers;

    @PostConstruct
    void start() {
        timers.createIntervalTimer(0, 2000, new TimerConfig(null, false));
    }

    @Timeout
    @Idempotent(name = "collect", period = "schedule")
    public void collect(Timer timer) {
        copy("collect");
    }

    @Schedule(hour = "*", minute = "*", second = "*/2", persistent = false)
    @Idempotent(name = "calendar", period = "schedule")
    public void calendar() {
        copy("calendar");
    }

    @Schedule(hour = "*", minute = "*", second = "*/2", persistent = false)
    @Idempotent(name = "throttled", period = "1h")
    public void throttled() {
        copy("throttled");
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Delayed {}

    /** Delays the ticks in every other two seconds, as a busy pool does. */
    @Delayed
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE)
    public static class Delay {
        private static volatile long previousTick;
        private static volatile boolean hasCollected;

        @AroundTimeout
        Object delay(InvocationContext timeout) throws Exception {
            if (hasCollected || !timeout.getMethod().getName().equals("collect")) {
                Thread.sleep(System.currentTimeMillis() / 2000 % 2 * 900);
            } else if (isPunctual()) {
                hasCollected = true;
            } else {
                return null;
            }
            CALLED_AT.set(System.currentTimeMillis());
            return timeout.proceed();
        }

        /**
         * Returns whether this tick comes one interval after the previous one. The first ticks wait for the deployment,
         * and can be later than the half interval that the guarantee allows. So the job begins with a punctual tick.
         */
        private static boolean isPunctual() {
            long previous = previousTick;
            previousTick = System.currentTimeMillis();
            return Math.abs(previousTick - previous - 2000) < 200;
        }
    }

    private void copy(String job) {
        copy("operation", job);
    }

    public void copy(String column, String job) {
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement(
                        "INSERT INTO jobs.run SELECT ?, CAST(? AS BIGINT), reserved_at, state, " + column
                                + " FROM idempotency_reservation WHERE " + column + " = ?")) {
            insert.setString(1, System.getenv("NODE"));
            insert.setLong(2, CALLED_AT.get());
            insert.setString(3, job);
            insert.executeUpdate();
        } catch (SQLException failure) {
            throw new EJBException(failure);
        }
    }
}
