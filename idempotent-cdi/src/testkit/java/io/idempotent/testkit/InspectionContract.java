// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;

import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import org.junit.jupiter.api.Test;

import static io.idempotent.testkit.StoreSteps.anyDigest;
import static io.idempotent.testkit.StoreSteps.assertApplied;
import static io.idempotent.testkit.StoreSteps.assertLockedForADay;
import static io.idempotent.testkit.StoreSteps.assertSucceeded;
import static io.idempotent.testkit.StoreSteps.elsewhere;
import static io.idempotent.testkit.StoreSteps.extreme;
import static io.idempotent.testkit.StoreSteps.fingerprint;
import static io.idempotent.testkit.StoreSteps.keep;
import static io.idempotent.testkit.StoreSteps.resultOf;
import static io.idempotent.testkit.StoreSteps.rival;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests {@link IdempotencyStore#inspect}, which lets records survive a change in what an endpoint compares.
 *
 * @since 1.5.0
 */
public abstract class InspectionContract {
    private final StoreSteps steps;

    /**
     * Creates the tests.
     *
     * @param fixture provides the store; it is not called before a test runs
     */
    protected InspectionContract(StoreFixture fixture) {
        this.steps = new StoreSteps(fixture);
    }

    private Acquisition inspect(Digest digest) {
        return steps.store().inspect(digest, fingerprint(1)::equals);
    }

    @Test
    void running_isInProgress() {
        Hold hold = steps.running();

        assertThat(inspect(hold.digest()))
                .isInstanceOfSatisfying(
                        Acquisition.InProgress.class,
                        running -> assertThat(running.remainingLease()).isPositive());

        steps.assertReplays(steps.finish(hold), "done");
    }

    @Test
    void succeeded_hasItsOutcome() throws Exception {
        Hold hold = steps.succeeded();

        assertSucceeded(inspect(hold.digest()), "done");

        steps.assertReplays(hold, "done");
        if (steps.store().completesInTransaction()) {
            assertSeesExactlyWhatHasCommitted();
        }
    }

    private void assertSeesExactlyWhatHasCommitted() throws Exception {
        Hold hold = steps.running();
        Future<Acquisition> beforeCommit = steps.rollingBack(() -> {
            assertApplied(steps.store().complete(hold, keep("uncommitted")));
            return rival(() -> inspect(hold.digest()));
        });
        assertThat(resultOf(beforeCommit)).isNotInstanceOf(Acquisition.Succeeded.class);

        // A duplicate that waits inside a transaction must see past that transaction's snapshot.
        Acquisition afterSnapshot = steps.rollingBack(() -> {
            elsewhere(() -> steps.finish(hold));
            return inspect(hold.digest());
        });
        assertSucceeded(afterSnapshot, "done");
    }

    @Test
    void rejectedFingerprint_isAMismatchInEveryState() {
        for (Hold hold : List.of(steps.running(), steps.succeeded())) {
            assertThat(steps.store().inspect(hold.digest(), fingerprint(2)::equals))
                    .isEqualTo(Acquisition.Refused.MISMATCH);
        }
    }

    @Test
    void absentReleasedOrExpired_asksForARetryAndStaysFree() {
        Digest expired = steps.succeeded().digest();
        steps.end(expired);

        for (Digest gone : List.of(anyDigest(), steps.released().digest(), expired)) {
            assertThat(inspect(gone)).isEqualTo(new Acquisition.InProgress(Duration.ZERO));
            assertThat(steps.store().inspect(gone, any -> false)).isEqualTo(new Acquisition.InProgress(Duration.ZERO));
            assertThat(steps.acquire(gone)).isInstanceOf(Acquisition.Acquired.class);
        }
    }

    @Test
    void succeeded_hasEveryByteValueAndALongRetention() {
        assertSucceeded(inspect(steps.finish(steps.running(), extreme()).digest()), extreme());
    }

    @Test
    void renewed_hasTheRenewedLease() {
        Hold hold = steps.running();
        steps.renewForADay(hold);

        assertLockedForADay(inspect(hold.digest()));
    }

    @Test
    void expiredLease_hasNoTimeLeftAndCanStillComplete() {
        Hold hold = steps.abandoned();

        assertThat(inspect(hold.digest())).isEqualTo(new Acquisition.InProgress(Duration.ZERO));

        steps.assertReplays(steps.finish(hold), "done");
    }

    @Test
    void predicate_isCalledWithoutALock() {
        Hold hold = steps.running();

        steps.store().inspect(hold.digest(), any -> {
            elsewhere(() -> steps.finish(hold));
            return true;
        });

        steps.assertReplays(hold, "done");
    }
}
