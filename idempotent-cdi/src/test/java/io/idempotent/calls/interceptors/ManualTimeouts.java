// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.interceptors;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Alternative;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import io.smallrye.faulttolerance.AsyncExecutorProvider;
import io.smallrye.faulttolerance.ExecutorHolder;
import io.smallrye.faulttolerance.core.timer.Timer;
import io.smallrye.faulttolerance.core.timer.TimerTask;

import static org.assertj.core.api.Assertions.assertThat;

/** Replaces SmallRye Fault Tolerance's timer, so that a {@code @Timeout} fires if and when the test says so. */
@Alternative
@Priority(1)
@Singleton
public class ManualTimeouts extends ExecutorHolder {
    private final BlockingQueue<Runnable> pending = new LinkedBlockingQueue<>();

    @Inject
    ManualTimeouts(AsyncExecutorProvider executors) {
        super(executors);
    }

    /** Fires the oldest pending timeout. */
    void fire() throws InterruptedException {
        Runnable timeout = pending.poll(240, TimeUnit.SECONDS);
        assertThat(timeout).as("a pending timeout").isNotNull();
        timeout.run();
    }

    @Override
    public Timer getTimer() {
        return new Timer() {
            @Override
            public int getId() {
                return 0;
            }

            @Override
            public TimerTask schedule(long delayInMillis, Runnable task) {
                pending.add(task);
                return new TimerTask() {
                    @Override
                    public boolean isDone() {
                        return !pending.contains(task);
                    }

                    @Override
                    public boolean cancel() {
                        return pending.remove(task);
                    }
                };
            }

            @Override
            public TimerTask schedule(long delayInMillis, Runnable task, Executor executor) {
                return schedule(delayInMillis, task);
            }

            @Override
            public int countScheduledTasks() {
                return pending.size();
            }

            @Override
            public void shutdown() {
                pending.clear();
            }
        };
    }
}
