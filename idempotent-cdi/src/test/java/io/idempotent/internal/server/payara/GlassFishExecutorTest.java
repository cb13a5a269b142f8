// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.payara;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class GlassFishExecutorTest {
    private final ScheduledThreadPoolExecutor clock = new ScheduledThreadPoolExecutor(1);
    private final BlockingQueue<Runnable> accepted = new LinkedBlockingQueue<>();
    private final AtomicInteger runs = new AtomicInteger();

    @AfterEach
    void stop() {
        clock.shutdownNow();
    }

    @Test
    void droppedTask_isSubmittedAgain_alsoAfterARejection_andRunsOnce() throws Exception {
        AtomicInteger submissions = new AtomicInteger();
        Executor managed = task -> {
            if (submissions.incrementAndGet() == 2) {
                throw new RejectedExecutionException();
            }
            accepted.add(task);
        };

        new GlassFishExecutor(managed, clock, Duration.ofMillis(1)).execute(runs::incrementAndGet);
        Runnable first = accepted.remove();
        accepted.poll(1, TimeUnit.MINUTES).run();
        assertThat(runs).hasValue(1);

        first.run();
        assertThat(runs).hasValue(1);
    }

    @Test
    void startedTask_leavesNothingScheduled() {
        clock.setRemoveOnCancelPolicy(true);
        new GlassFishExecutor(accepted::add, clock, Duration.ofHours(1)).execute(runs::incrementAndGet);
        assertThat(clock.getQueue()).hasSize(1);

        accepted.remove().run();

        assertThat(clock.getQueue()).isEmpty();
    }

    @Test
    void rejectedTask_isLeftToItsCaller() {
        Executor full = task -> {
            throw new RejectedExecutionException();
        };

        assertThatThrownBy(() -> new GlassFishExecutor(full, clock, Duration.ofHours(1)).execute(runs::incrementAndGet))
                .isInstanceOf(RejectedExecutionException.class);
        assertThat(clock.getQueue()).isEmpty();
    }
}
