// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.idempotent.spi.Digest;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A shutdown waits for the calls that hold their keys, so that their outcomes are not lost. */
class RunningCallsTest extends AbstractAttemptTest {
    private final RunningCalls running = application.drivers.running();

    @Test
    void call_isAwaitedUntilItsEndIsRecorded_orItsLeaseIsLost() throws Exception {
        CompletableFuture<String> result = new CompletableFuture<>();
        application.async(application.call(1), () -> result);
        application.async(application.declaring("period", "PT1H").call(2), CompletableFuture::new);
        Supplier<List<String>> all = running.begunSoFar();
        Supplier<List<String>> exceptJobs =
                running.begunSoFarExcept(call -> call.definition().hasPeriod());
        letPass(Duration.ofSeconds(1));
        assertThat(all.get()).hasSize(2);
        assertThat(exceptJobs.get()).hasSize(1);

        result.complete("done");
        application.runBackground();
        assertThat(exceptJobs.get()).isEmpty();
        assertThat(running.operations()).hasSize(1);

        letPass(StagedApplication.LEASE);
        assertThat(all.get()).isEmpty();
    }

    @Test
    void claimedKey_belongsToItsThreadAlone() throws Exception {
        Digest key = application.call(1).digest();
        application.transactions.begin();

        application.plain(application.call(1), () -> "done");

        assertThat(running.isInTransactionOfThisThread(key)).isTrue();
        assertThat(running.isInTransactionOfThisThread(application.call(2).digest()))
                .isFalse();
        assertThat(application.onOtherThread(() -> running.isInTransactionOfThisThread(key)))
                .isEqualTo(false);
    }
}
