// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.lang.System.Logger.Level;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.inject.Inject;

@Singleton
@Startup
public class StockSchedule {
    @Resource
    ManagedScheduledExecutorService executor;

    @Inject
    StockReports reports;

    private ScheduledFuture<?> task;

    @PostConstruct
    void start() {
        task = executor.scheduleWithFixedDelay(this::tick, 1, 1, TimeUnit.MINUTES);
    }

    private void tick() {
        try {
            reports.writeIfDue();
        } catch (RuntimeException failure) {
            // An executor never runs a task again after the task has thrown.
            System.getLogger("shop").log(Level.ERROR, "The stock report failed", failure);
        }
    }

    @PreDestroy
    void stop() {
        task.cancel(false);
    }
}
