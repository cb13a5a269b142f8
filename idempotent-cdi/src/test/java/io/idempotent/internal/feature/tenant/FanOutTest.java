// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.tenant;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import io.idempotent.internal.support.background.DaemonThreads;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class FanOutTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final List<TenantDatabase> tenants = IntStream.range(0, 200)
            .mapToObj(number -> new TenantDatabase(Optional.of("t" + number), () -> null, System::nanoTime))
            .toList();

    @Test
    void manyTenants_shareFewThreads_besideOneThatHangs() throws Exception {
        CountDownLatch back = new CountDownLatch(1);
        try (FanOut fanOut = new FanOut(new DaemonThreads("test"))) {
            Map<TenantDatabase, Future<Thread>> begun = fanOut.begin(tenants, database -> {
                if (database.equals(tenants.get(0))) {
                    back.await();
                }
                return Thread.currentThread();
            });

            assertThat(tenants.stream()
                            .skip(1)
                            .map(begun::get)
                            .map(FanOutTest::result)
                            .distinct())
                    .hasSizeLessThan(tenants.size() / 4);
            assertThat(begun.get(tenants.get(0))).isNotDone();
            back.countDown();
        }
    }

    private static Thread result(Future<Thread> work) {
        try {
            return FanOut.result(work, PATIENCE);
        } catch (Exception failure) {
            throw new AssertionError(failure);
        }
    }
}
