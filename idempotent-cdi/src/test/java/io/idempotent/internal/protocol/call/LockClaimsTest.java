// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.call;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.UnaryOperator;

import io.idempotent.WhenInProgress;
import io.idempotent.internal.protocol.store.InPlaceClaims;
import io.idempotent.internal.protocol.store.Replies;
import io.idempotent.internal.protocol.store.Sighting;
import io.idempotent.internal.protocol.store.Sighting.OldRow;
import io.idempotent.internal.protocol.store.SnapshotRule;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The first try of a lock in its caller's transaction, if the database claims keys in place. */
class LockClaimsTest extends WaitingFixture {
    private static final Sighting RELEASED = new Sighting.Released(new OldRow(1, Owner.fresh()), true);

    private final StagedDatabase database = (StagedDatabase) store;
    private final StagedClaims claims = new StagedClaims();
    private final Queue<Runnable> stuckReads = new ArrayDeque<>();

    LockClaimsTest() {
        super(StagedApplication.onDatabase());
        database.inPlaceClaims = Optional.of(claims);
        declareLock();
    }

    @Test
    void rowThatOtherCallsKeepReplacing_isAwaitedWithoutBeginningASnapshot() {
        claims.misses = Integer.MAX_VALUE;

        assertRejected(start(Way.JOINED), LIMIT);

        assertThat(claims.readsInTransaction).isZero();
    }

    @Test
    void rowThatIsReplacedTwice_isClaimedWithoutAPause() {
        claims.misses = 2;

        Stage.Actor call = start(Way.JOINED);

        assertThat(List.of(call.outcome(), call.duration())).containsExactly(RAN, Duration.ZERO);
    }

    /** Only the caller's transaction can see a row that it has inserted itself. */
    @Test
    void rowThatNoOtherConnectionFinds_isReadInTheCallersTransaction() {
        claims.sighting = new Sighting.Free(Optional.empty());
        claims.misses = Integer.MAX_VALUE;

        assertThat(start(Way.JOINED).outcome()).isEqualTo(RAN);

        assertThat(claims.readsInTransaction).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "true, true, PT10S, PT0.5S",
        "false, true, PT10S, PT2S",
        "false, false, PT10S, PT0.5S",
        "false, true, PT1S, PT1S",
        "false, true, PT0.05S, PT0.5S"
    })
    void callWithoutASecondConnection_readsInItsTransaction_butLaterIfThatLeavesASnapshot(
            boolean expectsRow, boolean usesSnapshot, Duration limit, Duration patience) {
        claims.usesSnapshot = usesSnapshot;
        node.waiting(limit);
        claims.expectsRow = expectsRow;
        node.backgroundExecutor = stuckReads::add;

        Stage.Actor call = start(Way.JOINED);

        assertThat(List.of(call.outcome(), call.duration())).containsExactly(RAN, patience);
        assertThat(claims.readsInTransaction).isOne();
    }

    @Test
    void lateRead_affectsOtherCalls_onlyWhileItRuns() {
        node.backgroundExecutor = stuckReads::add;
        start(Way.JOINED).outcome();

        assertThat(start(Way.JOINED).duration()).isZero();
        assertThat(claims.readsInTransaction).isEqualTo(2);

        stuckReads.remove().run();
        node.backgroundExecutor = Runnable::run;
        assertThat(start(Way.JOINED).outcome()).isEqualTo(RAN);
        assertThat(claims.readsInTransaction).isEqualTo(2);
    }

    /** Each read gets its connection only after its caller has given up, as if the callers held the whole pool. */
    @ParameterizedTest
    @CsvSource({"true, 500", "false, 2000"})
    void lastingShortage_stallsCallsBriefly_untilItHasEnded(boolean expectsRow, long firstStall) {
        node.waiting(Duration.ofSeconds(10));
        claims.expectsRow = expectsRow;
        node.backgroundExecutor = stuckReads::add;

        assertThat(measureStalls(4)).containsExactly(firstStall, 500L, 50L, 50L);
        stage.runFor(Duration.ofSeconds(10));
        assertThat(measureStalls(2)).containsExactly(500L, 50L);
        stage.runFor(Duration.ofSeconds(20));
        assertThat(measureStalls(3)).containsExactly(firstStall, 500L, 50L);
    }

    /** Each read gets its connection after 1.5 s, so the call's second read would end only after three seconds. */
    @Test
    void slowPool_stallsACallForTwoSecondsInAll() {
        node.waiting(Duration.ofSeconds(10));
        claims.expectsRow = false;
        node.backgroundExecutor = read -> stage.schedule(node, () -> {
            stage.work(Duration.ofMillis(1500));
            read.run();
            return RAN;
        });

        Stage.Actor call = start(Way.JOINED);

        assertThat(List.of(call.outcome(), call.duration())).containsExactly(RAN, Duration.ofSeconds(2));
    }

    @Test
    void lastingShortage_doesNotKeepCallsFromAPoolThatHasRecovered() {
        node.backgroundExecutor = stuckReads::add;
        measureStalls(3);
        node.backgroundExecutor = Runnable::run;

        assertThat(start(Way.JOINED).outcome()).isEqualTo(RAN);

        assertThat(claims.readsInTransaction).isEqualTo(3);
    }

    @Test
    void lateRead_isAwaitedLongerByOnlyOneCall() {
        node.waiting(Duration.ofSeconds(10));
        claims.expectsRow = false;
        node.backgroundExecutor = stuckReads::add;

        Stage.Actor first = start(Way.JOINED);
        Stage.Actor second = startWithAnotherKey();

        assertThat(List.of(first.outcome(), second.outcome())).containsOnly(RAN);
        assertThat(List.of(first.duration(), second.duration()))
                .containsExactlyInAnyOrder(Duration.ofSeconds(2), Duration.ofMillis(500));
    }

    private Stage.Actor startWithAnotherKey() {
        return stage.start(node, () -> node.inOwnTransaction(() -> node.plain(node.call(2), () -> RAN)));
    }

    @Test
    void lateRead_countsOnce_althoughSeveralCallsGiveUpOnIt() {
        node.backgroundExecutor = stuckReads::add;
        Stage.Actor first = start(Way.JOINED);
        Stage.Actor second = startWithAnotherKey();
        assertThat(List.of(first.outcome(), second.outcome())).containsOnly(RAN);
        stuckReads.remove().run();

        assertThat(measureStalls(1)).containsExactly(500L);
    }

    /** Returns how many milliseconds each of these calls takes, one after the other. */
    private List<Long> measureStalls(int calls) {
        List<Long> stalls = new ArrayList<>();
        while (stalls.size() < calls) {
            Stage.Actor call = start(Way.JOINED);
            assertThat(call.outcome()).isEqualTo(RAN);
            stalls.add(call.duration().toMillis());
            stuckReads.remove().run();
        }
        return stalls;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void callThatIsInterruptedDuringItsRead_doesNotRun_unlessItWasInterruptedBefore(boolean isBefore) {
        node.backgroundExecutor = read -> Thread.currentThread().interrupt();

        Stage.Actor call = stage.start(node, () -> {
            if (isBefore) {
                Thread.currentThread().interrupt();
            }
            return node.inOwnTransaction(() -> node.plain(node.call(1), () -> RAN));
        });

        assertThat(call.outcome().equals(RAN)).isEqualTo(isBefore);
    }

    /** The first claim sees a holder that has ended since. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lockThatDoesNotWait_claimsAgainIfItIsFree_andWarnsIfThatFails(boolean staysHidden) {
        node.declaring("whenInProgress", WhenInProgress.REJECT);
        database.canProbe = true;
        store.onAcquire(reply -> {
            if (!staysHidden) {
                store.onAcquire(UnaryOperator.identity());
            }
            store.release(((Acquisition.Acquired) reply).hold());
            return Replies.IN_PROGRESS;
        });

        Stage.Actor call = start(Way.JOINED);

        if (staysHidden) {
            assertRejected(call, Duration.ZERO);
            assertWarned("735", "although its lock is free");
        } else {
            assertThat(call.outcome()).isEqualTo(RAN);
        }
    }

    @Test
    void lockThatSkipsWithoutASecondConnection_warns() {
        node.declaring("whenInProgress", WhenInProgress.SKIP);
        database.canProbe = true;
        holdOnOtherNode();
        node.backgroundExecutor = stuckReads::add;

        assertThat(start(Way.JOINED).duration()).hasMillis(500);

        assertWarned("735", "Enlarge the pool");
    }

    /** Never knows the lock's row, so that each call must read it. */
    private final class StagedClaims implements InPlaceClaims {
        Sighting sighting = RELEASED;
        boolean expectsRow = true;
        boolean usesSnapshot = true;

        /** How many claims find another row than the read before them has found. */
        int misses;

        int readsInTransaction;

        @Override
        public Optional<Sighting> prepare(Reservation reservation) {
            return Optional.of(sighting);
        }

        @Override
        public boolean expectsRow(Digest digest) {
            return expectsRow;
        }

        @Override
        public Optional<Acquisition> claimLock(Reservation reservation, SnapshotRule rule) {
            return Optional.empty();
        }

        @Override
        public Optional<Acquisition> claimSighted(
                Sighting seen, Reservation reservation, Completion presumed, SnapshotRule rule) {
            return misses-- > 0 ? Optional.empty() : Optional.of(store.claim(reservation, presumed));
        }

        @Override
        public Acquisition claimAfterReading(Reservation reservation, SnapshotRule rule) {
            readsInTransaction++;
            return store.claim(reservation, Completion.FREE);
        }

        @Override
        public boolean usesSnapshot() {
            return usesSnapshot;
        }

        @Override
        public boolean blocksHolder() {
            return false;
        }
    }
}
