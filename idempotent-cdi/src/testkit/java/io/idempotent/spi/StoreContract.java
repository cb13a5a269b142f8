// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

import io.idempotent.testkit.StoreFixture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What every store must do, whatever keeps its records. An implementation's test extends this class and supplies the
 * store and the means to let a lease or a retention end without waiting.
 *
 * <p>These tests use no transaction, so they do not suffice for {@code idempotent.store=custom}. Add the contracts that
 * {@code io.idempotent.testkit.StoreFixture} lists.
 */
public abstract class StoreContract {
    protected static final Duration LEASE = Duration.ofSeconds(30);
    protected static final Duration RETENTION = Duration.ofHours(1);
    private static final Duration SHORTEST_TIME = Duration.ofSeconds(1);
    private static final Duration LONGEST_LEASE = Duration.ofDays(1);

    /** Allows for a busy machine, in a comparison of times that are much longer. */
    private static final Duration TOLERANCE = Duration.ofMinutes(5);

    private static final SecureRandom RANDOM = new SecureRandom();

    /** The store under test. */
    protected abstract IdempotencyStore store();

    /** Makes the present lease, or the retention of a finished record, end now. */
    protected abstract void end(Digest digest);

    /**
     * Lets time pass on the store's clock, for the tests with the tag {@code real-time}. Only {@link StoreFixture}
     * declares the method to override, because Kotlin rejects a class that inherits two implementations of a method.
     */
    private void letTimePass(Duration time) throws InterruptedException {
        if (this instanceof StoreFixture fixture) {
            fixture.letStoreTimePass(time);
        } else {
            Thread.sleep(time.toMillis());
        }
    }

    protected static Digest anyDigest() {
        byte[] content = new byte[Digest.LENGTH];
        RANDOM.nextBytes(content);
        return new Digest(Bytes.of(content));
    }

    protected static Fingerprint fingerprint(int seed) {
        byte[] content = new byte[Fingerprint.LENGTH];
        content[0] = (byte) seed;
        return new Fingerprint(Bytes.of(content));
    }

    protected static Bytes outcome(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }

    protected static Completion keep(String text) {
        return Completion.keep(outcome(text), RETENTION, Optional.empty());
    }

    protected static Reservation reservation(Digest digest) {
        return reservation(digest, fingerprint(1), Owner.fresh());
    }

    protected static Reservation reservation(Digest digest, Fingerprint fingerprint, Owner owner) {
        return new Reservation(
                digest,
                fingerprint,
                owner,
                LEASE,
                RETENTION,
                new Reservation.Origin(Optional.of("tenant"), "contract", "key"));
    }

    protected Hold acquired(Digest digest) {
        return acquired(reservation(digest));
    }

    protected Hold acquired(Reservation reservation) {
        Acquisition answer = store().acquire(reservation);
        assertThat(answer).isInstanceOf(Acquisition.Acquired.class);
        Hold hold = ((Acquisition.Acquired) answer).hold();
        assertThat(hold.digest()).isEqualTo(reservation.digest());
        assertThat(hold.fingerprint()).isEqualTo(reservation.fingerprint());
        assertThat(hold.owner()).isEqualTo(reservation.owner());
        return hold;
    }

    protected void assertSucceeded(Acquisition answer, String text) {
        assertThat(answer).isInstanceOf(Acquisition.Succeeded.class);
        Acquisition.Succeeded succeeded = (Acquisition.Succeeded) answer;
        assertThat(succeeded.outcome()).isEqualTo(outcome(text));
        assertThat(succeeded.remainingRetention()).isPositive().isLessThanOrEqualTo(RETENTION);
    }

    @Test
    void absent_isAcquired() {
        acquired(anyDigest());
    }

    @Test
    void held_isInProgressForOthers() {
        Digest digest = anyDigest();
        acquired(digest);

        Acquisition answer = store().acquire(reservation(digest));

        assertThat(answer).isInstanceOf(Acquisition.InProgress.class);
        assertThat(((Acquisition.InProgress) answer).remainingLease())
                .isPositive()
                .isLessThanOrEqualTo(LEASE);
    }

    @Test
    void held_isAcquiredAgainByTheSameOwner() {
        Reservation reservation = reservation(anyDigest());
        Hold first = acquired(reservation);

        assertThat(acquired(reservation)).isEqualTo(first);
    }

    @Test
    void completed_isSucceededForAll() {
        Hold hold = acquired(anyDigest());

        assertThat(store().completeApart(hold, keep("done"))).isEqualTo(Transition.APPLIED);
        store().committed(hold, keep("done"));

        assertSucceeded(store().acquire(reservation(hold.digest())), "done");
        assertSucceeded(store().acquire(reservation(hold.digest())), "done");
    }

    @Test
    void completed_keepsAnEmptyOutcomeAndALongOne() {
        for (String text : List.of("", "x".repeat(100_000))) {
            Hold hold = acquired(anyDigest());
            store().completeApart(hold, keep(text));
            store().committed(hold, keep(text));
            assertSucceeded(store().acquire(reservation(hold.digest())), text);
        }
    }

    @Test
    void complete_twiceBySameOwner_isAppliedAndKeepsTheFirst() {
        Hold hold = acquired(anyDigest());
        store().completeApart(hold, keep("first"));

        assertThat(store().completeApart(hold, keep("second"))).isEqualTo(Transition.APPLIED);
        store().committed(hold, keep("first"));
        assertSucceeded(store().acquire(reservation(hold.digest())), "first");
    }

    @Test
    void amended_isSucceededWithTheOtherOutcome() {
        Hold hold = acquired(anyDigest());
        Bytes other = keep("other").outcome().orElseThrow();
        assertThat(store().amendApart(hold, other)).isEqualTo(Transition.NOT_OWNER);
        store().completeApart(hold, keep("first"));

        assertThat(store().amendApart(stranger(hold), other)).isEqualTo(Transition.NOT_OWNER);
        assertThat(store().amendApart(hold, other)).isEqualTo(Transition.APPLIED);
        store().committed(hold, keep("other"));
        assertSucceeded(store().acquire(reservation(hold.digest())), "other");
    }

    @Test
    void amended_afterDuplicatesKnewTheFirstOutcome_isSucceededWithTheOther() {
        Hold hold = acquired(anyDigest());
        store().completeApart(hold, keep("first"));
        store().committed(hold, keep("first"));
        assertSucceeded(store().acquire(reservation(hold.digest())), "first");

        store().amendApart(hold, keep("other").outcome().orElseThrow());

        assertSucceeded(store().acquire(reservation(hold.digest())), "other");
    }

    @Test
    void complete_byAStranger_changesNothing() {
        Hold hold = acquired(anyDigest());

        assertThat(store().completeApart(stranger(hold), keep("stranger"))).isEqualTo(Transition.NOT_OWNER);

        assertThat(store().acquire(reservation(hold.digest()))).isInstanceOf(Acquisition.InProgress.class);
        store().completeApart(hold, keep("owner"));
        store().committed(hold, keep("owner"));
        assertThat(store().completeApart(stranger(hold), keep("stranger"))).isEqualTo(Transition.NOT_OWNER);
        assertSucceeded(store().acquire(reservation(hold.digest())), "owner");
    }

    @Test
    void completedWithoutRetention_isAcquiredAgain() {
        Hold hold = acquired(anyDigest());

        assertThat(store().completeApart(hold, Completion.FREE)).isEqualTo(Transition.APPLIED);
        store().committed(hold, Completion.FREE);

        assertGrowing(hold, acquired(hold.digest()));
    }

    @Test
    void completedWithoutRetention_twiceBySameOwner_leavesTheNextOwnerAlone() {
        Hold hold = acquired(anyDigest());
        store().completeApart(hold, Completion.FREE);
        store().committed(hold, Completion.FREE);
        acquired(hold.digest());

        store().completeApart(hold, Completion.FREE);
        store().committed(hold, Completion.FREE);

        assertThat(store().acquire(reservation(hold.digest()))).isInstanceOf(Acquisition.InProgress.class);
    }

    @Test
    void released_isAcquiredAgain() {
        Hold hold = acquired(anyDigest());

        assertThat(store().release(hold)).isEqualTo(Transition.APPLIED);
        assertThat(store().release(hold)).isEqualTo(Transition.APPLIED);

        assertGrowing(hold, acquired(hold.digest()));
    }

    @Test
    void released_mayComeBackWithAnotherFingerprint() {
        Hold hold = acquired(anyDigest());
        store().release(hold);

        acquired(reservation(hold.digest(), fingerprint(2), Owner.fresh()));
        assertThat(store().acquire(reservation(hold.digest()))).isEqualTo(Acquisition.Refused.MISMATCH);
    }

    @Test
    void release_byAStranger_changesNothing() {
        Hold hold = acquired(anyDigest());

        assertThat(store().release(stranger(hold))).isEqualTo(Transition.NOT_OWNER);
        assertThat(store().acquire(reservation(hold.digest()))).isInstanceOf(Acquisition.InProgress.class);
    }

    @Test
    void release_afterCompletionByTheSameOwner_saysSoAndChangesNothing() {
        Hold hold = acquired(anyDigest());
        store().completeApart(hold, keep("done"));
        store().committed(hold, keep("done"));

        assertThat(store().release(hold)).isEqualTo(Transition.ALREADY_COMPLETED);
        assertThat(store().release(stranger(hold))).isEqualTo(Transition.NOT_OWNER);
        assertSucceeded(store().acquire(reservation(hold.digest())), "done");
    }

    @Test
    void otherFingerprint_isAMismatchInEveryState() {
        Hold hold = acquired(anyDigest());
        Reservation other = reservation(hold.digest(), fingerprint(2), Owner.fresh());

        assertThat(store().acquire(other)).isEqualTo(Acquisition.Refused.MISMATCH);
        store().completeApart(hold, keep("done"));
        store().committed(hold, keep("done"));
        assertThat(store().acquire(other)).isEqualTo(Acquisition.Refused.MISMATCH);
        assertSucceeded(store().acquire(reservation(hold.digest())), "done");
    }

    @Test
    void endedLease_isTakenOverWithAHigherFence() {
        Hold first = acquired(anyDigest());
        end(first.digest());

        assertGrowing(first, acquired(first.digest()));
    }

    /** Whether the store still knows an attempt whose lease has ended. */
    protected boolean remembersEndedLeases() {
        return true;
    }

    @Test
    void onlyWhoComesAfterAnUnfinishedAttempt_tookOver() {
        Digest digest = anyDigest();
        assertThat(tookOver(digest)).isFalse();
        end(digest);
        Reservation next = reservation(digest);
        assertThat(((Acquisition.Acquired) store().acquire(next)).tookOver()).isEqualTo(remembersEndedLeases());

        Hold hold = ((Acquisition.Acquired) store().acquire(next)).hold();
        store().release(hold);
        assertThat(tookOver(digest)).isFalse();
    }

    @Test
    void whoComesAfterAFinishedAttempt_tookNothingOver() {
        Hold hold = acquired(anyDigest());
        store().completeApart(hold, keep("done"));
        store().committed(hold, keep("done"));
        end(hold.digest());

        assertThat(tookOver(hold.digest())).isFalse();
    }

    private boolean tookOver(Digest digest) {
        return ((Acquisition.Acquired) store().acquire(reservation(digest))).tookOver();
    }

    @Test
    void endedLease_isTakenOverAlsoWithAnotherFingerprint() {
        Hold first = acquired(anyDigest());
        end(first.digest());

        acquired(reservation(first.digest(), fingerprint(2), Owner.fresh()));
    }

    @Test
    void formerOwner_canDoNothing() {
        Hold former = acquired(anyDigest());
        end(former.digest());
        Hold present = acquired(former.digest());

        assertThat(store().renew(List.of(new Renewal(former, LEASE)))).containsExactly(Renewal.Answer.LOST);
        assertThat(store().completeApart(former, keep("former"))).isEqualTo(Transition.NOT_OWNER);
        assertThat(store().completeApart(former, Completion.FREE)).isEqualTo(Transition.NOT_OWNER);
        assertThat(store().release(former)).isEqualTo(Transition.NOT_OWNER);

        assertThat(store().acquire(reservation(former.digest()))).isInstanceOf(Acquisition.InProgress.class);
        assertThat(store().completeApart(present, keep("present"))).isEqualTo(Transition.APPLIED);
        store().committed(present, keep("present"));
        assertSucceeded(store().acquire(reservation(former.digest())), "present");
    }

    @Test
    void endedLease_thatNobodyTookOver_canStillComplete() {
        Hold hold = acquired(anyDigest());
        end(hold.digest());

        assertThat(store().completeApart(hold, keep("late"))).isEqualTo(Transition.APPLIED);
        store().committed(hold, keep("late"));
        assertSucceeded(store().acquire(reservation(hold.digest())), "late");
    }

    @Test
    void completedLate_keepsItsFingerprint() {
        Hold hold = acquired(anyDigest());
        end(hold.digest());
        store().completeApart(hold, keep("late"));
        store().committed(hold, keep("late"));

        assertThat(store().acquire(reservation(hold.digest(), fingerprint(2), Owner.fresh())))
                .isEqualTo(Acquisition.Refused.MISMATCH);
    }

    @Test
    void endedRetention_isAcquiredAnew() {
        Hold hold = acquired(anyDigest());
        store().completeApart(hold, keep("done"));
        store().committed(hold, keep("done"));
        end(hold.digest());

        assertGrowing(hold, acquired(hold.digest()));
    }

    @Test
    void renew_prolongsTheLease() {
        Hold hold = acquired(anyDigest());
        List<Renewal> asked = List.of(new Renewal(hold, LEASE.multipliedBy(3)));

        assertThat(store().renew(asked)).containsExactly(Renewal.Answer.CONFIRMED);
        store().renewed(asked);

        Acquisition answer = store().acquire(reservation(hold.digest()));
        assertThat(answer).isInstanceOf(Acquisition.InProgress.class);
        assertThat(((Acquisition.InProgress) answer).remainingLease()).isGreaterThan(LEASE);
    }

    @Test
    void renew_repliesToEachOfABatch() {
        Hold live = acquired(anyDigest());
        Hold completed = acquired(anyDigest());
        store().completeApart(completed, keep("done"));
        store().committed(completed, keep("done"));
        Hold released = acquired(anyDigest());
        store().release(released);
        Hold other = acquired(anyDigest());

        assertThat(store().renew(List.of(
                        renewal(live), renewal(stranger(live)), renewal(completed), renewal(released), renewal(other))))
                .containsExactly(
                        Renewal.Answer.CONFIRMED,
                        Renewal.Answer.LOST,
                        Renewal.Answer.LOST,
                        Renewal.Answer.LOST,
                        Renewal.Answer.CONFIRMED);
        assertThat(store().renew(List.of())).isEmpty();
        assertSucceeded(store().acquire(reservation(completed.digest())), "done");
    }

    @Test
    void renewed_andThenEnded_isTakenOver() {
        Hold first = acquired(anyDigest());
        store().renew(List.of(renewal(first)));
        end(first.digest());

        assertGrowing(first, acquired(first.digest()));
        assertThat(store().renew(List.of(renewal(first)))).containsExactly(Renewal.Answer.LOST);
    }

    @Test
    void fiftyCallersAtOnce_oneAcquires() throws Exception {
        Digest digest = anyDigest();
        Queue<Acquisition> answers = race(50, () -> store().acquire(reservation(digest)));

        assertOneOfFifty(answers);
    }

    @Test
    void fiftyCallersOnAnEndedLease_oneTakesOver() throws Exception {
        Digest digest = anyDigest();
        acquired(digest);
        end(digest);

        Queue<Acquisition> answers = race(50, () -> store().acquire(reservation(digest)));

        assertOneOfFifty(answers);
    }

    @Test
    void callersOnAReleasedOrExpiredRecord_oneAcquires() throws Exception {
        Hold released = acquired(anyDigest());
        store().release(released);
        Hold expired = finish(acquired(anyDigest()), keep("done"));
        end(expired.digest());

        for (Hold former : List.of(released, expired)) {
            assertThat(race(8, () -> store().acquire(reservation(former.digest()))))
                    .filteredOn(Acquisition.Acquired.class::isInstance)
                    .hasSize(1);
        }
    }

    @Test
    void outcome_keepsEveryByteValue() {
        Hold hold = finish(acquired(anyDigest()), Completion.keep(binary(257), RETENTION, Optional.empty()));
        assertThat(replayOf(hold).outcome()).isEqualTo(binary(257));

        assertThat(store().amendApart(hold, binary(513))).isEqualTo(Transition.APPLIED);
        assertThat(replayOf(hold).outcome()).isEqualTo(binary(513));
    }

    /** A store may have a lower limit than the default of {@code idempotent.max-result}, but must not truncate. */
    @Test
    void outcomeOfAMegabyte_isStoredWholeOrRejected() {
        Hold hold = acquired(anyDigest());
        Completion large = Completion.keep(binary(1 << 20), RETENTION, Optional.empty());

        if (!store().completeApart(hold, large).isUnavailable()) {
            store().committed(hold, large);
            assertThat(large.outcome()).contains(replayOf(hold).outcome());
        }
    }

    /** As milliseconds, both retentions overflow an {@code int}. The reservation's own retention is an hour. */
    @Test
    void longRetention_isStoredAndSurvivesOtherSteps() {
        for (Duration retention : List.of(Duration.ofDays(30), Duration.ofDays(3650))) {
            Hold hold = finish(acquired(anyDigest()), Completion.keep(outcome("done"), retention, Optional.empty()));
            assertThat(replayOf(hold).remainingRetention()).isCloseTo(retention, TOLERANCE);

            store().renew(List.of(renewal(hold)));
            store().amendApart(hold, outcome("amended"));

            assertThat(replayOf(hold).remainingRetention()).isCloseTo(retention, TOLERANCE);
        }
    }

    /** A store may shorten the digest, but not to less than half, or different keys could collide. */
    @Test
    void digestsThatDifferInOneBit_areDifferentRecords() {
        for (int index : List.of(0, Digest.LENGTH / 2 - 1)) {
            Bytes common = anyDigest().value();

            acquired(new Digest(withByte(common, index, 0xFE)));
            acquired(new Digest(withByte(common, index, 0xFF)));
        }
    }

    @Test
    void fingerprintsThatDifferInOneBit_doNotMatch() {
        Fingerprint stored = new Fingerprint(withByte(fingerprint(1).value(), Fingerprint.LENGTH - 1, 0xFE));
        Fingerprint other = new Fingerprint(withByte(stored.value(), Fingerprint.LENGTH - 1, 0xFF));
        Digest digest = anyDigest();
        finish(acquired(reservation(digest, stored, Owner.fresh())), keep("done"));

        assertSucceeded(store().acquire(reservation(digest, stored, Owner.fresh())), "done");
        assertThat(store().acquire(reservation(digest, other, Owner.fresh()))).isEqualTo(Acquisition.Refused.MISMATCH);
    }

    @Test
    void completed_isNotAcquiredAgainByItsOwner() {
        Reservation reservation = reservation(anyDigest());
        finish(acquired(reservation), keep("done"));

        assertSucceeded(store().acquire(reservation), "done");
    }

    @Test
    void takeover_storesItsOwnFingerprintAndLease() {
        Digest digest = anyDigest();
        acquired(reservation(digest, fingerprint(2), Owner.fresh()));
        end(digest);

        assertThat(leaseOf(reserveFor(digest, LONGEST_LEASE))).isCloseTo(LONGEST_LEASE, TOLERANCE);
    }

    @Test
    void lease_isChangedOnlyByItsOwner_andCountsFromTheRenewal() {
        Duration first = Duration.ofHours(2);
        Hold hold = reserveFor(anyDigest(), first);

        store().acquire(reservation(hold.digest()));
        store().renew(List.of(new Renewal(stranger(hold), LONGEST_LEASE)));
        assertThat(leaseOf(hold)).isCloseTo(first, TOLERANCE);

        assertThat(renewForADay(hold)).isTrue();
        assertThat(leaseOf(hold)).isCloseTo(LONGEST_LEASE, TOLERANCE);
    }

    @Test
    void released_isNotRevivedByARenewalOrAnAmendment() {
        Hold hold = acquired(anyDigest());
        store().release(hold);

        assertThat(renewForADay(hold)).isFalse();
        assertThat(store().amendApart(hold, outcome("late"))).isEqualTo(Transition.NOT_OWNER);

        acquired(hold.digest());
    }

    /** {@link #end} cannot show this, because it ends the first lease and its renewal together. */
    @Test
    @Tag("real-time")
    void renewedOrCompleted_outlastsItsFirstLease() throws InterruptedException {
        Duration lease = SHORTEST_TIME;
        Hold renewed = reserveFor(anyDigest(), lease);
        // On a busy machine, so short a lease can expire before its renewal.
        while (!renewForADay(renewed)) {
            assertThat(lease).as("the lease that could not be renewed").isLessThan(LEASE);
            lease = lease.multipliedBy(2);
            renewed = reserveFor(anyDigest(), lease);
        }
        Hold completed = finish(reserveFor(anyDigest(), lease), keep("done"));

        letTimePass(lease.plus(SHORTEST_TIME));

        assertThat(leaseOf(renewed)).isGreaterThan(lease);
        assertSucceeded(replayOf(completed), "done");
    }

    @Test
    @Tag("real-time")
    void leaseAndRetention_expireByThemselves() throws InterruptedException {
        Hold abandoned = reserveFor(anyDigest(), SHORTEST_TIME);
        Hold done = finish(
                reserveFor(anyDigest(), SHORTEST_TIME, SHORTEST_TIME),
                Completion.keep(outcome("done"), SHORTEST_TIME, Optional.empty()));
        Hold stopwatch = reserveFor(anyDigest(), LONGEST_LEASE);
        Duration before = leaseOf(stopwatch);

        letTimePass(SHORTEST_TIME.multipliedBy(2));

        // A test may have stopped the store's clock, and then nothing expires.
        boolean hasClockMoved = before.minus(leaseOf(stopwatch)).compareTo(SHORTEST_TIME) > 0;
        if (hasClockMoved) {
            acquired(abandoned.digest());
            acquired(done.digest());
        }
    }

    private Hold reserveFor(Digest digest, Duration lease) {
        return reserveFor(digest, lease, RETENTION);
    }

    private Hold reserveFor(Digest digest, Duration lease, Duration retention) {
        Reservation.Origin origin = reservation(digest).origin();
        return acquired(new Reservation(digest, fingerprint(1), Owner.fresh(), lease, retention, origin));
    }

    private boolean renewForADay(Hold hold) {
        List<Renewal> renewals = List.of(new Renewal(hold, LONGEST_LEASE));
        boolean isConfirmed = store().renew(renewals).contains(Renewal.Answer.CONFIRMED);
        if (isConfirmed) {
            store().renewed(renewals);
        }
        return isConfirmed;
    }

    private Hold finish(Hold hold, Completion completion) {
        assertThat(store().completeApart(hold, completion)).isEqualTo(Transition.APPLIED);
        store().committed(hold, completion);
        return hold;
    }

    private Acquisition.Succeeded replayOf(Hold hold) {
        Acquisition reply = store().acquire(reservation(hold.digest()));
        assertThat(reply).isInstanceOf(Acquisition.Succeeded.class);
        return (Acquisition.Succeeded) reply;
    }

    private Duration leaseOf(Hold hold) {
        Acquisition reply = store().acquire(reservation(hold.digest()));
        assertThat(reply).isInstanceOf(Acquisition.InProgress.class);
        return ((Acquisition.InProgress) reply).remainingLease();
    }

    /** Returns bytes that count upwards from zero, and so are no valid text. */
    private static Bytes binary(int length) {
        byte[] content = new byte[length];
        for (int i = 0; i < length; i++) {
            content[i] = (byte) i;
        }
        return Bytes.of(content);
    }

    private static Bytes withByte(Bytes bytes, int index, int value) {
        byte[] content = bytes.toArray();
        content[index] = (byte) value;
        return Bytes.of(content);
    }

    /** An answer of another kind is shown with its cause. */
    private static void assertOneOfFifty(Queue<Acquisition> answers) {
        assertThat(answers)
                .hasSize(50)
                .allSatisfy(answer ->
                        assertThat(answer).isInstanceOfAny(Acquisition.Acquired.class, Acquisition.InProgress.class));
        assertThat(answers).filteredOn(Acquisition.Acquired.class::isInstance).hasSize(1);
    }

    protected static Renewal renewal(Hold hold) {
        return new Renewal(hold, LEASE);
    }

    /** A hold on the same record in another owner's name. */
    protected static Hold stranger(Hold hold) {
        return new Hold(hold.digest(), hold.fingerprint(), Owner.fresh(), hold.fence());
    }

    private static void assertGrowing(Hold before, Hold after) {
        assertThat(after.owner()).isNotEqualTo(before.owner());
        OptionalLong fence = before.fence();
        if (fence.isPresent()) {
            assertThat(after.fence()).isPresent();
            assertThat(after.fence().getAsLong()).isGreaterThan(fence.getAsLong());
        } else {
            assertThat(after.fence()).isEmpty();
        }
    }

    /** Runs a step in many threads that a latch lets go at once. */
    protected static <T> Queue<T> race(int threads, java.util.concurrent.Callable<T> step) throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            CountDownLatch ready = new CountDownLatch(threads);
            CountDownLatch go = new CountDownLatch(1);
            Queue<T> answers = new ConcurrentLinkedQueue<>();
            Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
            for (int i = 0; i < threads; i++) {
                pool.execute(() -> {
                    ready.countDown();
                    try {
                        go.await();
                        answers.add(step.call());
                    } catch (Throwable failure) {
                        failures.add(failure);
                    }
                });
            }
            assertThat(ready.await(240, TimeUnit.SECONDS)).isTrue();
            go.countDown();
            pool.shutdown();
            assertThat(pool.awaitTermination(60, TimeUnit.SECONDS)).isTrue();
            assertThat(failures).isEmpty();
            return answers;
        } finally {
            pool.shutdownNow();
        }
    }
}
