// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.JobRecords;
import io.idempotent.spi.Transition;
import org.junit.jupiter.api.Test;

import static io.idempotent.testkit.StoreSteps.LEASE;
import static io.idempotent.testkit.StoreSteps.LONGEST_RETENTION;
import static io.idempotent.testkit.StoreSteps.RETENTION;
import static io.idempotent.testkit.StoreSteps.anyDigest;
import static io.idempotent.testkit.StoreSteps.assertApplied;
import static io.idempotent.testkit.StoreSteps.assertSucceeded;
import static io.idempotent.testkit.StoreSteps.extreme;
import static io.idempotent.testkit.StoreSteps.holdOf;
import static io.idempotent.testkit.StoreSteps.outcome;
import static io.idempotent.testkit.StoreSteps.resultOf;
import static io.idempotent.testkit.StoreSteps.rival;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a store's {@link JobRecords}, without which a periodic job can miss ticks.
 *
 * @since 1.5.0
 */
public abstract class JobContract {
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration CLOCK_TOLERANCE = Duration.ofMillis(40);

    private final StoreSteps steps;

    /**
     * Creates the tests.
     *
     * @param fixture provides the store; it is not called before a test runs
     */
    protected JobContract(StoreFixture fixture) {
        this.steps = new StoreSteps(fixture);
    }

    private JobRecords records() {
        return steps.store().jobRecords().orElseThrow(() -> new AssertionError("The store's jobRecords() is empty"));
    }

    /** Reads a record as the library does, by a predicate that ends nothing. */
    private Optional<JobRecords.Run> read(Digest digest) {
        AtomicReference<JobRecords.Run> seen = new AtomicReference<>();
        Predicate<JobRecords.Run> onlyReads = run -> {
            seen.set(run);
            return false;
        };
        Transition reply = records().expireIf(digest, onlyReads, false);
        assertThat(reply).isEqualTo(seen.get() == null ? Transition.APPLIED : Transition.NOT_OWNER);
        return Optional.ofNullable(seen.get());
    }

    @Test
    void runThatIsNotOver_isShownAndStays() {
        Hold hold = steps.succeeded();

        assertThat(read(hold.digest())).hasValueSatisfying(run -> {
            assertThat(run.owner()).isEqualTo(hold.owner());
            assertThat(run.outcome()).isEqualTo(outcome("done"));
            assertThat(run.remaining()).isCloseTo(RETENTION, LEASE);
        });

        steps.assertReplays(hold, "done");
    }

    @Test
    void age_countsFromTheReservationOfTheLastRun() throws Exception {
        Digest digest = steps.released().digest();
        Thread.sleep(PAUSE.toMillis());
        long begin = System.nanoTime();
        Hold hold = holdOf(steps.acquire(digest));
        Thread.sleep(PAUSE.toMillis());
        steps.finish(hold);

        Duration age = read(digest).orElseThrow().age();

        Duration elapsed = Duration.ofNanos(System.nanoTime() - begin);
        assertThat(age).isBetween(PAUSE.minus(CLOCK_TOLERANCE), elapsed.plus(CLOCK_TOLERANCE));
        if (steps.store().completesInTransaction()) {
            assertAgeRestartsAtAClaim(digest);
        }
    }

    private void assertAgeRestartsAtAClaim(Digest digest) throws Exception {
        steps.end(digest);
        long begin = System.nanoTime();
        steps.committing(() -> holdOf(steps.claim(digest)));

        Duration age = read(digest).orElseThrow().age();

        assertThat(age).isLessThanOrEqualTo(CLOCK_TOLERANCE.plusNanos(System.nanoTime() - begin));
    }

    @Test
    void run_hasEveryByteValueAndALongRetention() {
        Hold hold = steps.finish(steps.running(), extreme());

        assertThat(read(hold.digest())).hasValueSatisfying(run -> {
            assertThat(extreme().outcome()).contains(run.outcome());
            assertThat(run.remaining()).isCloseTo(LONGEST_RETENTION, LEASE);
        });
    }

    /** A late call learns from an expired record that its tick has already run. */
    @Test
    void expiredRun_isStillShown() {
        Digest digest = steps.succeeded().digest();
        steps.end(digest);

        assertThat(read(digest))
                .hasValueSatisfying(run -> assertThat(run.remaining()).isNegative());
    }

    @Test
    void runThatIsOver_isReleased() throws Exception {
        Hold hold = steps.succeeded();

        assertApplied(records().expireIf(hold.digest(), run -> true, false));

        assertThat(read(hold.digest())).isEmpty();
        steps.assertFree(hold);
        if (steps.store().completesInTransaction()) {
            assertJoinsTheTransactionOnlyIfAsked();
        }
    }

    private void assertJoinsTheTransactionOnlyIfAsked() throws Exception {
        Hold hold = steps.succeeded();
        assertApplied(steps.rollingBack(() -> records().expireIf(hold.digest(), run -> true, true)));
        steps.assertReplays(hold, "done");

        Hold next = steps.committing(() -> {
            assertSucceeded(steps.claim(hold.digest()), "done");
            assertApplied(records().expireIf(hold.digest(), run -> true, true));
            return holdOf(steps.claim(hold.digest()));
        });
        assertThat(read(next.digest()).map(JobRecords.Run::owner)).contains(next.owner());

        assertApplied(steps.rollingBack(() -> records().expireIf(next.digest(), run -> true, false)));
        steps.assertFree(next);
    }

    @Test
    void absentReleasedOrRunning_isNoRun() {
        Hold running = steps.running();

        for (Digest digest : List.of(anyDigest(), steps.released().digest(), running.digest())) {
            assertThat(read(digest)).isEmpty();
            assertApplied(records().expireIf(digest, run -> true, false));
        }

        steps.assertRunning(running);
    }

    @Test
    void runOfAnotherNodeSinceTheRead_stays() {
        Hold old = steps.succeeded();
        steps.end(old.digest());
        AtomicReference<Future<Hold>> next = new AtomicReference<>();
        Predicate<JobRecords.Run> isOverWhileAnotherRuns = run -> {
            next.set(rival(() -> steps.finish(holdOf(steps.acquire(old.digest())))));
            return true;
        };

        assertApplied(records().expireIf(old.digest(), isOverWhileAnotherRuns, false));

        steps.assertReplays(resultOf(Objects.requireNonNull(next.get(), "The predicate was not called")), "done");
    }
}
