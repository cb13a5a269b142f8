// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.util.List;
import java.util.Optional;

import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Reservation;
import org.junit.jupiter.api.Test;

import static io.idempotent.testkit.StoreSteps.anyDigest;
import static io.idempotent.testkit.StoreSteps.assertApplied;
import static io.idempotent.testkit.StoreSteps.assertSucceeded;
import static io.idempotent.testkit.StoreSteps.fingerprint;
import static io.idempotent.testkit.StoreSteps.holdOf;
import static io.idempotent.testkit.StoreSteps.keep;
import static io.idempotent.testkit.StoreSteps.reservation;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a store saves {@link Reservation#secondFingerprint()} and compares by {@link Reservation#matches}.
 * Otherwise a retry is rejected after its payload's class has gained a field or changed the order of its fields.
 *
 * @since 1.5.0
 */
public abstract class SecondFingerprintContract {
    private final StoreSteps steps;

    /**
     * Creates the tests.
     *
     * @param fixture provides the store; it is not called before a test runs
     */
    protected SecondFingerprintContract(StoreFixture fixture) {
        this.steps = new StoreSteps(fixture);
    }

    private static Reservation original(Digest digest) {
        return reservation(digest, fingerprint(1), Optional.of(fingerprint(0xF0)));
    }

    /** Returns the original call as a node with a changed payload class makes it. */
    private static Reservation retry(Digest digest) {
        return reservation(digest, fingerprint(2), Optional.of(fingerprint(0xF0)));
    }

    private static Reservation otherPayload(Digest digest) {
        return reservation(digest, fingerprint(4), Optional.of(fingerprint(32)));
    }

    private Acquisition acquire(Reservation reservation) {
        return steps.store().acquire(reservation);
    }

    @Test
    void payloadThatIsEqualByName_isARetry() throws Exception {
        Digest digest = anyDigest();
        Hold hold = holdOf(acquire(original(digest)));
        assertThat(acquire(retry(digest))).isInstanceOf(Acquisition.InProgress.class);

        steps.finish(hold);

        assertSucceeded(acquire(retry(digest)), "done");
        if (steps.store().completesInTransaction()) {
            assertRetryInTransactions();
        }
    }

    private void assertRetryInTransactions() throws Exception {
        IdempotencyStore store = steps.store();
        Hold reserved = holdOf(acquire(original(anyDigest())));
        assertApplied(steps.committing(() -> store.complete(reserved, keep("done"))));
        Hold claimed = steps.committing(() -> holdOf(store.claim(original(anyDigest()), keep("done"))));

        for (Hold hold : List.of(reserved, claimed)) {
            assertSucceeded(steps.committing(() -> store.claim(retry(hold.digest()), keep("again"))), "done");
        }
    }

    @Test
    void otherPayload_isAMismatch() {
        Digest digest = anyDigest();
        Hold hold = holdOf(acquire(original(digest)));
        assertThat(acquire(otherPayload(digest))).isEqualTo(Acquisition.Refused.MISMATCH);

        steps.finish(hold);

        assertThat(acquire(otherPayload(digest))).isEqualTo(Acquisition.Refused.MISMATCH);
    }

    @Test
    void takeover_replacesTheSecondFingerprint() {
        Digest digest = holdOf(acquire(otherPayload(anyDigest()))).digest();
        steps.end(digest);

        steps.finish(holdOf(acquire(original(digest))));

        assertSucceeded(acquire(retry(digest)), "done");
        assertThat(acquire(otherPayload(digest))).isEqualTo(Acquisition.Refused.MISMATCH);
    }

    @Test
    void recordWithoutPayload_matchesACallThatHasGainedOne() {
        Digest digest = anyDigest();
        steps.finish(holdOf(acquire(reservation(digest, Fingerprint.NONE, Optional.of(Fingerprint.NONE)))));

        assertSucceeded(acquire(original(digest)), "done");
    }
}
