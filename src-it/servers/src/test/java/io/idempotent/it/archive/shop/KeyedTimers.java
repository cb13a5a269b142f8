// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.shop;

import java.time.LocalDateTime;
import java.time.ZoneId;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Lock;
import jakarta.ejb.LockType;
import jakarta.ejb.Schedule;
import jakarta.ejb.ScheduleExpression;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.Timeout;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;

import io.idempotent.Idempotent;

/** Each method serves two timers. The timeout method has a single-action timer, and a calendar with a single tick. */
@Singleton
@Startup
@DependsOn("IntervalTimer")
@Lock(LockType.READ)
@IntervalTimer.Delayed
public class KeyedTimers {

    @Resource
    TimerService timers;

    @EJB
    IntervalTimer jobs;

    @PostConstruct
    void start() {
        timers.createSingleActionTimer(0, new TimerConfig("single", false));
        LocalDateTime soon = LocalDateTime.now(ZoneId.systemDefault()).plusSeconds(10);
        timers.createCalendarTimer(
                new ScheduleExpression()
                        .year(soon.getYear())
                        .month(soon.getMonthValue())
                        .dayOfMonth(soon.getDayOfMonth())
                        .hour(soon.getHour())
                        .minute(soon.getMinute())
                        .second(soon.getSecond()),
                new TimerConfig("last", false));
    }

    @Schedule(info = "even", hour = "*", minute = "*", second = "*/2", persistent = false)
    @Schedule(info = "odd", hour = "*", minute = "*", second = "1/2", persistent = false)
    @Idempotent(name = "several", key = "#{timer.info}", period = "schedule")
    public void several(Timer timer) {
        jobs.copy("key_text", String.valueOf(timer.getInfo()));
    }

    @Timeout
    @Idempotent(name = "ending", key = "#{timer.info}", period = "schedule")
    public void ending(Timer timer) {
        jobs.copy("key_text", String.valueOf(timer.getInfo()));
    }
}
