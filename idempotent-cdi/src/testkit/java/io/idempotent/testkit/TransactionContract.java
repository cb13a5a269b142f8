// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;

import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.idempotent.testkit.StoreSteps.LEASE;
import static io.idempotent.testkit.StoreSteps.LONGEST_RETENTION;
import static io.idempotent.testkit.StoreSteps.anyDigest;
import static io.idempotent.testkit.StoreSteps.assertApplied;
import static io.idempotent.testkit.StoreSteps.assertLockedForADay;
import static io.idempotent.testkit.StoreSteps.assertSucceeded;
import static io.idempotent.testkit.StoreSteps.elsewhere;
import static io.idempotent.testkit.StoreSteps.extreme;
import static io.idempotent.testkit.StoreSteps.fingerprint;
import static io.idempotent.testkit.StoreSteps.holdOf;
import static io.idempotent.testkit.StoreSteps.keep;
import static io.idempotent.testkit.StoreSteps.outcome;
import static io.idempotent.testkit.StoreSteps.reservation;
import static io.idempotent.testkit.StoreSteps.resultOf;
import static io.idempotent.testkit.StoreSteps.retaining;
import static io.idempotent.testkit.StoreSteps.rival;
import static io.idempotent.testkit.StoreSteps.stranger;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a store's records commit and roll back with the calling thread's transaction. The store of
 * {@code idempotent.store=custom} must pass these tests, besides those of {@code StoreContract}.
 *
 * @since 1.5.0
 */
public abstract class TransactionContract {
    /** The shortest lease, and also the coarsest step of a store's clock. */
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final StoreSteps steps;

    /**
     * Creates the tests.
     *
     * @param fixture provides the store; it is not called before a test runs
     */
    protected TransactionContract(StoreFixture fixture) {
        this.steps = new StoreSteps(fixture);
    }

    private IdempotencyStore store() {
        return steps.store();
    }

    @Test
    void store_completesInTransaction() {
        assertThat(store().completesInTransaction()).isTrue();
    }

    @Test
    void complete_committed_isReplayed() throws Exception {
        Hold hold = steps.running();

        assertApplied(steps.committing(() -> store().complete(hold, keep("done"))));

        assertThat(store().release(hold)).isEqualTo(Transition.ALREADY_COMPLETED);
        steps.assertReplays(hold, "done");
    }

    @Test
    void complete_rolledBack_leavesTheReservation() throws Exception {
        Hold hold = steps.running();

        assertApplied(steps.rollingBack(() -> store().complete(hold, keep("done"))));

        steps.assertRunning(hold);
        assertApplied(store().release(hold));
        steps.assertFree(hold);
    }

    @Test
    void complete_withoutOutcome_releasesOnlyIfItCommits() throws Exception {
        Hold hold = steps.running();

        assertApplied(steps.rollingBack(() -> store().complete(hold, Completion.FREE)));
        steps.assertRunning(hold);

        assertApplied(steps.committing(() -> store().complete(hold, Completion.FREE)));
        store().committed(hold, Completion.FREE);
        steps.assertFree(hold);
    }

    /** On a database with snapshots, this fails if a renewal or a duplicate writes to the record itself. */
    @Test
    void complete_afterARenewalAndADuplicate_commits() throws Exception {
        Hold hold = steps.running();
        List<Renewal> renewals = List.of(new Renewal(hold, LEASE.multipliedBy(2)));

        assertApplied(steps.committing(() -> {
            assertThat(elsewhere(() -> store().renew(renewals))).containsExactly(Renewal.Answer.CONFIRMED);
            store().renewed(renewals);
            assertThat(elsewhere(() -> steps.acquire(hold.digest()))).isInstanceOf(Acquisition.InProgress.class);
            return store().complete(hold, keep("done"));
        }));

        steps.assertReplays(hold, "done");
    }

    @Test
    void complete_byAStranger_changesNothing() throws Exception {
        Hold hold = steps.running();

        assertThat(steps.committing(() -> store().complete(stranger(hold), keep("done"))))
                .isEqualTo(Transition.NOT_OWNER);

        steps.assertRunning(hold);
    }

    /** The transaction's snapshot may still show the former owner. The store or the commit must notice that. */
    @Test
    void complete_afterATakeover_cannotCommit() throws Exception {
        Hold former = steps.running();
        steps.end(former.digest());
        AtomicReference<Hold> present = new AtomicReference<>();

        boolean hasCommitted = commits(() -> {
            present.set(holdOf(elsewhere(() -> steps.acquire(former.digest()))));
            return store().complete(former, keep("former")) == Transition.APPLIED;
        });

        assertThat(hasCommitted).as("whether the former owner committed").isFalse();
        steps.assertReplays(steps.finish(Objects.requireNonNull(present.get())), "done");
    }

    @Test
    void complete_inASecondTransaction_isNotOwner() throws Exception {
        Hold hold = steps.running();
        assertApplied(steps.committing(() -> store().complete(hold, keep("first"))));

        assertThat(steps.committing(() -> store().complete(hold, keep("second"))))
                .as("a second commit would repeat the call's effect")
                .isEqualTo(Transition.NOT_OWNER);

        steps.assertReplays(hold, "first");
    }

    @Test
    void complete_afterARelease_isNotOwner() throws Exception {
        Hold hold = steps.released();

        assertThat(steps.rollingBack(() -> store().complete(hold, keep("late"))))
                .isEqualTo(Transition.NOT_OWNER);
    }

    @Test
    void complete_beforeItsCommit_isNotReplayed() throws Exception {
        Hold hold = steps.running();

        Future<Acquisition> duplicate = steps.rollingBack(() -> {
            assertApplied(store().complete(hold, keep("done")));
            return rival(() -> steps.acquire(hold.digest()));
        });

        assertThat(resultOf(duplicate)).isNotInstanceOfAny(Acquisition.Succeeded.class, Acquisition.Acquired.class);
    }

    @Test
    void commitAndTakeover_onlyOneWins() throws Exception {
        Hold hold = steps.running();
        steps.end(hold.digest());

        assertOneWins(
                () -> assertApplied(store().complete(hold, keep("done"))),
                () -> steps.acquire(hold.digest()) instanceof Acquisition.Acquired);
    }

    /** The library releases a key if the outcome of a commit is unknown, and that commit may still be under way. */
    @Test
    void commitAndRelease_onlyOneWins() throws Exception {
        Hold hold = steps.running();

        assertOneWins(
                () -> assertApplied(store().complete(hold, keep("done"))),
                () -> store().release(hold) == Transition.APPLIED);
    }

    /** A store that fell back to a transaction of its own would record a call whose transaction has timed out. */
    @Test
    void withoutATransaction_completeClaimAndAmend_areUnavailable() {
        Hold running = steps.running();
        Hold done = steps.succeeded();

        assertThat(store().complete(running, keep("done"))).matches(Transition::isUnavailable, "is unavailable");
        assertThat(steps.claim(anyDigest())).matches(Acquisition::isUnavailable, "is unavailable");
        assertThat(store().amend(done, outcome("other"))).matches(Transition::isUnavailable, "is unavailable");

        steps.assertRunning(running);
        steps.assertReplays(done, "done");
    }

    @Test
    void amend_replacesTheOutcomeOfItsOwnerOnly() throws Exception {
        Hold hold = steps.running();

        Transition ofStranger = steps.committing(() -> {
            assertApplied(store().complete(hold, keep("first")));
            assertApplied(store().amend(hold, outcome("amended")));
            return store().amend(stranger(hold), outcome("stranger"));
        });

        assertThat(ofStranger).isEqualTo(Transition.NOT_OWNER);
        steps.assertReplays(hold, "amended");
    }

    @Test
    void revoke_releasesTheCommittedRecordOfItsOwnerOnly() throws Exception {
        Hold hold = steps.running();
        assertApplied(steps.committing(() -> store().complete(hold, keep("done"))));

        assertThat(store().revoke(stranger(hold))).isEqualTo(Transition.NOT_OWNER);
        steps.assertReplays(hold, "done");

        assertApplied(store().revoke(hold));
        assertApplied(store().revoke(hold));
        steps.assertFree(hold);
    }

    @Test
    void stepsOutsideTheTransaction_surviveItsRollback() throws Exception {
        Hold hold = steps.rollingBack(steps::running);
        steps.assertRunning(hold);

        assertApplied(steps.rollingBack(() -> store().completeApart(hold, keep("done"))));
        steps.assertReplays(hold, "done");

        assertApplied(steps.rollingBack(() -> store().amendApart(hold, outcome("amended"))));
        steps.assertReplays(hold, "amended");

        assertApplied(steps.rollingBack(() -> store().revoke(hold)));
        Hold next = holdOf(steps.acquire(hold.digest()));

        assertApplied(steps.rollingBack(() -> store().release(next)));
        steps.assertFree(next);
    }

    @Test
    void doubt_isUnsupportedOrRejectsDuplicates() {
        Hold hold = steps.running();

        Transition reply = store().doubt(hold, Doubt.LEASE_ENDED, Duration.ZERO);

        if (reply.isUnavailable()) {
            steps.assertRunning(hold);
        } else {
            assertApplied(reply);
            assertThat(steps.acquire(hold.digest())).isEqualTo(Acquisition.Refused.IN_DOUBT);
        }
    }

    @Test
    void claim_committed_hasThePresumedOutcome() throws Exception {
        Hold hold = steps.committing(() -> holdOf(steps.claim(anyDigest())));

        assertThat(hold.fence()).as("the fencing token of a claim").isEmpty();
        steps.assertReplays(hold, "presumed");
    }

    @Test
    void claim_completed_hasThatOutcome() throws Exception {
        steps.assertReplays(claimAndCommit(keep("presumed"), keep("done")), "done");
        steps.assertFree(claimAndCommit(keep("presumed"), Completion.FREE));
        steps.assertFree(claimAndCommit(Completion.FREE, Completion.FREE));
    }

    private Hold claimAndCommit(Completion presumed, Completion actual) throws Exception {
        Hold claimed = steps.committing(() -> {
            Hold hold = holdOf(store().claim(reservation(anyDigest()), presumed));
            assertApplied(store().complete(hold, actual));
            return hold;
        });
        store().committed(claimed, actual);
        return claimed;
    }

    @Test
    void claim_rolledBack_neverExisted() throws Exception {
        Hold hold = steps.rollingBack(() -> holdOf(steps.claim(anyDigest())));

        Hold next = holdOf(steps.acquire(hold.digest()));
        store().rolledBack(hold);

        steps.assertRunning(next);
    }

    /** A batch goes on after a duplicate, so a taken key must not abort the transaction. */
    @Test
    void claim_ofATakenKey_reportsItsStateAndLetsTheTransactionCommit() throws Exception {
        Digest done = steps.succeeded().digest();
        Hold running = steps.running();
        Reservation otherPayload = reservation(done, fingerprint(2), Optional.empty());

        Hold fresh = steps.committing(() -> {
            assertSucceeded(steps.claim(done), "done");
            assertThat(store().claim(otherPayload, keep("other"))).isEqualTo(Acquisition.Refused.MISMATCH);
            assertThat(steps.claim(running.digest())).isInstanceOf(Acquisition.InProgress.class);
            return holdOf(steps.claim(anyDigest()));
        });

        steps.assertReplays(fresh, "presumed");
        steps.assertRunning(running);
    }

    @Test
    void claim_twiceInOneTransaction_replaysTheFirst() throws Exception {
        Acquisition second = steps.committing(() -> {
            Hold first = holdOf(steps.claim(anyDigest()));
            assertApplied(store().complete(first, keep("first")));
            return steps.claim(first.digest());
        });

        assertSucceeded(second, "first");
    }

    @Test
    void claim_takesAnExpiredOrReleasedRecordOver() throws Exception {
        Hold abandoned = steps.running();
        Hold expired = steps.succeeded();
        steps.end(abandoned.digest());
        steps.end(expired.digest());

        for (Hold former : List.of(abandoned, expired, steps.released())) {
            Hold hold = steps.committing(() -> holdOf(steps.claim(former.digest())));

            assertThat(store().completeApart(former, keep("former"))).isEqualTo(Transition.NOT_OWNER);
            steps.assertReplays(hold, "presumed");
        }
    }

    @Test
    void twoClaims_onlyOneWins() throws Exception {
        for (Digest digest : freeKeys()) {
            assertOneWins(
                    () -> holdOf(steps.claim(digest)),
                    () -> commits(() -> steps.claim(digest) instanceof Acquisition.Acquired));
        }
    }

    @Test
    void claimAndReservation_onlyOneWins() throws Exception {
        for (Digest digest : freeKeys()) {
            assertOneWins(
                    () -> holdOf(steps.claim(digest)), () -> steps.acquire(digest) instanceof Acquisition.Acquired);
        }
    }

    /** A unique index protects only the absent record. The others show a write that relies on an unlocked read. */
    private List<Digest> freeKeys() {
        Digest expired = steps.succeeded().digest();
        steps.end(expired);
        return List.of(anyDigest(), steps.released().digest(), expired);
    }

    @Test
    void takeoverAndLateCompletion_onlyOneWins() throws Exception {
        Hold late = steps.running();
        Hold lateApart = steps.running();
        steps.end(late.digest());
        steps.end(lateApart.digest());

        assertOneWins(
                () -> holdOf(steps.claim(late.digest())),
                () -> commits(() -> store().complete(late, keep("late")) == Transition.APPLIED));
        assertOneWins(
                () -> holdOf(steps.claim(lateApart.digest())),
                () -> store().completeApart(lateApart, keep("late")) == Transition.APPLIED);
    }

    @Test
    void everyByteValueAndALongRetention_areStoredInATransaction() throws Exception {
        Hold completed = steps.running();
        Hold amended = steps.running();
        Completion draft = Completion.keep(outcome("draft"), LONGEST_RETENTION, Optional.empty());

        Hold claimed = steps.committing(() -> {
            assertApplied(store().complete(completed, extreme()));
            assertApplied(store().complete(amended, draft));
            assertApplied(store().amend(amended, extreme().outcome().orElseThrow()));
            return holdOf(store().claim(retaining(LONGEST_RETENTION), extreme()));
        });

        for (Hold hold : List.of(completed, amended, claimed, claimAndCommit(keep("presumed"), extreme()))) {
            assertSucceeded(steps.acquire(hold.digest()), extreme());
            assertSucceeded(steps.committing(() -> steps.claim(hold.digest())), extreme());
        }
    }

    @Test
    void amend_ofAnUnfinishedRecord_isNotOwner() throws Exception {
        for (Hold hold : List.of(steps.running(), steps.released())) {
            assertThat(steps.rollingBack(() -> store().amend(hold, outcome("early"))))
                    .isEqualTo(Transition.NOT_OWNER);
        }
    }

    @Test
    void completeApart_ofAFinishedRecord_changesNothing() {
        Hold released = steps.released();
        Hold done = steps.succeeded();

        store().completeApart(released, keep("late"));
        store().completeApart(done, Completion.FREE);

        steps.assertFree(released);
        steps.assertReplays(done, "done");
    }

    @Test
    void expiredLeaseThatNobodyTookOver_isNoObstacle() throws Exception {
        Hold completed = steps.abandoned();
        assertApplied(steps.committing(() -> store().complete(completed, keep("late"))));
        steps.assertReplays(completed, "late");

        assertApplied(store().release(steps.abandoned()));

        Hold renewed = steps.abandoned();
        assertThat(steps.renewForADay(renewed))
                .as("whether the lease was renewed")
                .isTrue();
        steps.assertRunning(renewed);
    }

    @Test
    void renewal_survivesARollback() throws Exception {
        Hold hold = steps.running();

        steps.rollingBack(() -> steps.renewForADay(hold));

        assertLockedForADay(steps.acquire(hold.digest()));
    }

    @Test
    void fencingToken_growsAcrossAClaimAndARevocation() throws Exception {
        Hold first = steps.released();
        assertThat(first.fence()).as("the fencing token of a reservation").isPresent();
        steps.committing(() -> holdOf(steps.claim(first.digest())));
        steps.end(first.digest());

        Hold second = holdOf(steps.acquire(first.digest()));
        assertApplied(steps.committing(() -> store().complete(second, keep("done"))));
        assertApplied(store().revoke(second));
        Hold third = holdOf(steps.acquire(first.digest()));

        assertThat(List.of(first, second, third))
                .map(hold -> hold.fence().orElseThrow())
                .isSorted()
                .doesNotHaveDuplicates();
    }

    @Test
    void expiredToken_isReplayed_butTakesNoKey() {
        Optional<Instant> future = Optional.of(Instant.now().plus(LONGEST_RETENTION));
        // This deadline is past even for a test's clock that starts at zero.
        Optional<Instant> past = Optional.of(Instant.EPOCH.minus(SECOND));
        Hold used = steps.finish(holdOf(store().acquire(reservation(anyDigest(), LEASE, future))));
        assertThat(store().acquire(reservation(used.digest(), LEASE, past))).isInstanceOf(Acquisition.Succeeded.class);
        steps.end(used.digest());

        for (Digest free : List.of(
                anyDigest(),
                used.digest(),
                steps.released().digest(),
                steps.abandoned().digest())) {
            assertThat(store().acquire(reservation(free, LEASE, past))).isEqualTo(Acquisition.Refused.EXPIRED);
            assertThat(steps.acquire(free)).isInstanceOf(Acquisition.Acquired.class);
        }
    }

    @Test
    void claim_isCompletedOnlyByItsOwner() throws Exception {
        Hold claimed = steps.committing(() -> {
            Hold hold = holdOf(steps.claim(anyDigest()));
            assertThat(store().complete(stranger(hold), keep("stranger"))).isEqualTo(Transition.NOT_OWNER);
            return hold;
        });

        steps.assertReplays(claimed, "presumed");
    }

    @Test
    void claim_withoutAPresumedOutcome_leavesTheKeyFree() throws Exception {
        steps.assertFree(steps.committing(() -> holdOf(store().claim(reservation(anyDigest()), Completion.FREE))));
    }

    /** The library reuses the owner if one transaction takes a lock twice. */
    @Test
    void claim_releasedInItsTransaction_isClaimedAgainByItsOwner() throws Exception {
        Reservation reservation = reservation(anyDigest());

        Hold again = steps.committing(() -> {
            assertApplied(store().complete(holdOf(store().claim(reservation, keep("first"))), Completion.FREE));
            return holdOf(store().claim(reservation, keep("second")));
        });

        steps.assertReplays(again, "second");
    }

    @Test
    void claim_ofAnAbandonedRecord_reportsTheTakeoverAndStoresItsFingerprint() throws Exception {
        Reservation other = reservation(steps.abandoned().digest(), fingerprint(2), Optional.empty());
        // A store that deletes a record with its lease reports no takeover, not even for a reservation.
        boolean reportsTakeovers = steps.acquire(steps.abandoned().digest()) instanceof Acquisition.Acquired reserved
                && reserved.tookOver();

        assertThat(steps.committing(() -> store().claim(other, keep("other"))))
                .isInstanceOfSatisfying(
                        Acquisition.Acquired.class,
                        reply -> assertThat(reply.tookOver()).isEqualTo(reportsTakeovers));

        assertThat(steps.acquire(other.digest())).isEqualTo(Acquisition.Refused.MISMATCH);
    }

    @Test
    @Tag("real-time")
    void claim_afterTheFirstLease_respectsItsRenewal() throws Exception {
        Hold hold = holdOf(store().acquire(reservation(anyDigest(), SECOND, Optional.empty())));
        assertThat(steps.renewForADay(hold)).as("whether the lease was renewed").isTrue();

        steps.fixture().letStoreTimePass(SECOND.multipliedBy(2));

        assertThat(steps.rollingBack(() -> steps.claim(hold.digest()))).isInstanceOf(Acquisition.InProgress.class);
    }

    /** In some databases, {@code CURRENT_TIMESTAMP} is the time at which the transaction began. */
    @Test
    @Tag("real-time")
    void retention_countsFromTheStep_notFromTheStartOfItsTransaction() throws Exception {
        Duration retention = Duration.ofMinutes(1);
        Completion completion = Completion.keep(outcome("done"), retention, Optional.empty());
        Hold reserved = holdOf(store().acquire(retaining(retention)));
        Reservation claimed = retaining(retention);

        long beforeSteps = steps.committing(() -> {
            holdOf(steps.claim(anyDigest()));
            steps.fixture().letStoreTimePass(SECOND.multipliedBy(3));
            long now = System.nanoTime();
            assertApplied(store().complete(reserved, completion));
            assertApplied(store().complete(holdOf(store().claim(claimed, completion)), completion));
            return now;
        });

        for (Digest digest : List.of(reserved.digest(), claimed.digest())) {
            Acquisition reply = steps.acquire(digest);
            Duration least =
                    retention.minusNanos(System.nanoTime() - beforeSteps).minus(SECOND.multipliedBy(2));
            assertThat(reply)
                    .isInstanceOfSatisfying(
                            Acquisition.Succeeded.class,
                            done -> assertThat(done.remainingRetention()).isGreaterThanOrEqualTo(least));
        }
    }

    /** Lets another thread compete between a transaction's write and its commit. The store may let either win. */
    private void assertOneWins(Runnable write, Callable<Boolean> rivalWins) throws Exception {
        AtomicReference<Future<Boolean>> other = new AtomicReference<>();
        boolean hasCommitted = commits(() -> {
            write.run();
            other.set(rival(rivalWins));
            return true;
        });

        assertThat(List.of(hasCommitted, resultOf(Objects.requireNonNull(other.get()))))
                .as("whether the transaction committed, and whether its rival won")
                .containsExactlyInAnyOrder(true, false);
    }

    /** Commits the work's transaction if the work returns true, and returns whether that commit succeeded. */
    private boolean commits(Callable<Boolean> work) throws Exception {
        if (!steps.inOpenTransaction(work)) {
            steps.fixture().rollback();
            return false;
        }
        try {
            steps.fixture().commit();
            return true;
        } catch (Exception conflict) {
            return false;
        }
    }
}
