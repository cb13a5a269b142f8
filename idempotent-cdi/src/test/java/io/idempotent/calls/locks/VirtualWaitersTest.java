// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.locks;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** With default settings, far more virtual threads can wait for a lock than a pool of request threads could spare. */
class VirtualWaitersTest {
    private static final int CALLERS = 200;

    @Test
    void twoHundredCallers_allGetTheLock() throws Exception {
        try (Application application = Application.start(Map.of("idempotent.datasource", "default"))) {
            IdempotentOperation<Void> lock = application
                    .bean(Idempotency.class)
                    .operation("lock")
                    .whenSucceeded(WhenSucceeded.RUN_AGAIN)
                    .whenInProgress(WhenInProgress.WAIT)
                    .lease(Duration.ofMinutes(2))
                    .waitLimit(Duration.ofMinutes(2))
                    .build();
            AtomicInteger runs = new AtomicInteger();
            List<FutureTask<Boolean>> calls = Stream.generate(() -> new FutureTask<>(() -> {
                        lock.key("stock").run(runs::incrementAndGet);
                        return true;
                    }))
                    .limit(CALLERS)
                    .toList();

            lock.key("stock").run(() -> {
                for (Thread caller :
                        calls.stream().map(Thread::startVirtualThread).toList()) {
                    Eventually.holds(Duration.ofMinutes(1), () -> !caller.isAlive() || isWaiting(caller));
                }
            });

            for (FutureTask<Boolean> call : calls) {
                call.get();
            }
            assertThat(runs).hasValue(CALLERS);
        }
    }

    private static boolean isWaiting(Thread caller) {
        return Arrays.stream(caller.getStackTrace())
                .anyMatch(frame -> frame.getClassName().endsWith(".Waiters"));
    }
}
