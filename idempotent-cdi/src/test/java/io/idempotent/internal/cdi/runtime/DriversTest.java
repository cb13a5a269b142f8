// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.runtime;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;

import io.idempotent.IdempotencyEvent;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.bridge.KeyUses;
import io.idempotent.internal.protocol.CallDriver.Caller;
import io.idempotent.internal.protocol.StagedApplication;
import io.idempotent.internal.protocol.StagedDatabase;
import io.idempotent.internal.protocol.SyncDriver;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.operation.KeyUse;
import io.idempotent.internal.protocol.store.Isolation;
import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.internal.protocol.store.StaleSnapshotException;
import io.idempotent.internal.value.schedule.Schedule;
import io.idempotent.spi.Acquisition;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Pins the order of the wrappers in {@link Drivers}, and the wrappers that no test of their own feature reaches.
 * Neighbours that never act on the same call, such as those for jobs and for locks, may change places.
 */
class DriversTest {
    private static final Isolation HIGHER = new Isolation.Higher("the datasource", "REPEATABLE READ");
    private static final Acquisition OUTAGE = Acquisition.unavailable(new IllegalStateException("down"));

    private final StagedApplication application = StagedApplication.onDatabase();
    private final StagedDatabase database = (StagedDatabase) application.store;

    private Object inCallersTransaction(Call call, String result) throws Exception {
        return application.inOwnTransaction(() -> application.plain(call, () -> result));
    }

    /** Makes a call whose transaction the container has begun for it, as for an EJB. */
    private Object inContainersTransaction(Call call, Callable<?> method) throws Exception {
        SyncDriver driver = application.drivers.sync();
        return application.inOwnTransaction(() ->
                driver.call(call, Caller.WITHOUT_TRANSACTION, attempt -> driver.inside(attempt.orElseThrow(), method)));
    }

    private List<Outcome> events() {
        return application.events.stream().map(IdempotencyEvent::outcome).toList();
    }

    private void declareLockAboveReadCommitted() {
        application.whenSucceeded(WhenSucceeded.RUN_AGAIN);
        database.isolation = HIGHER;
        database.isolationOfConnection = HIGHER;
    }

    private static Call withKeyOfRequest(Call call, KeyUses request, Runnable onReplay) {
        return call.by(call.caller(), new KeyUse(Optional.of(request), onReplay));
    }

    private static Schedule tickOfFragileTimer() {
        Schedule.Source timer = new Schedule.Source(1, 1, "", Instant.EPOCH, InstantSource.fixed(Instant.EPOCH), true);
        return new Schedule(Optional.of(Duration.ofSeconds(30)), Optional.empty(), true, Optional.of(timer));
    }

    @Test
    void claimOfAJob_tellsTheDatabaseThatItsRowExists_butAnotherClaimDoesNot() throws Exception {
        inCallersTransaction(application.call(1), "paid");
        assertThat(database.hintsOfClaims).doesNotContain(KeyHint.RECURRING);

        inCallersTransaction(application.declaring("period", "1h").call(2), "ran");
        assertThat(database.hintsOfClaims).containsExactly(KeyHint.RECURRING);
    }

    @Test
    void claimOfAJob_endsTheRecordOfALongerPeriod_butNotOneOfItsOwn() throws Exception {
        StagedApplication node = StagedApplication.withJobRecords();
        Callable<Object> run =
                () -> node.inOwnTransaction(() -> node.plain(node.call(1), () -> "at " + node.ticker.getAsLong()));
        node.declaring("period", "1d");
        Object first = run.call();
        node.ticker.advance(Duration.ofHours(2));
        assertThat(run.call()).isEqualTo(first);

        node.declaring("period", "1h");
        assertThat(run.call()).isNotEqualTo(first);
    }

    @Test
    void skippingClaim_thatItsSnapshotHidesARecordFrom_isReplayed() throws Exception {
        application.declaring("whenInProgress", WhenInProgress.SKIP);
        inCallersTransaction(application.call(1), "first");
        database.onAcquire(_ -> StaleSnapshotException.ofInvisibleRow());

        assertThat(inCallersTransaction(application.call(1), "second")).isEqualTo("first");
    }

    @Test
    void skippingLock_behindAStaleSnapshot_readsItsRecordOnce() throws Exception {
        declareLockAboveReadCommitted();
        database.isolationOfConnection = Isolation.READ_COMMITTED;
        application.declaring("whenInProgress", WhenInProgress.SKIP);
        database.onAcquire(reply -> {
            database.onAcquire(UnaryOperator.identity());
            database.release(((Acquisition.Acquired) reply).hold());
            return StaleSnapshotException.ofInvisibleRow();
        });

        assertThat(inCallersTransaction(application.call(1), "ran")).isEqualTo("ran");
        assertThat(database.reads).hasSize(1);
    }

    @Test
    void lockInItsCallersTransaction_isRejectedAboveReadCommitted_butRunsInItsOwn() throws Exception {
        declareLockAboveReadCommitted();

        assertThatThrownBy(() -> inCallersTransaction(application.call(1), "ran"))
                .hasMessageContaining("needs READ COMMITTED");
        assertThat(application.transactional(application.call(1), () -> "ran")).isEqualTo("ran");
    }

    @Test
    void lockThatItsThreadHolds_isJoinedWithoutACheckOfTheIsolation() throws Exception {
        declareLockAboveReadCommitted();
        Call lock = application.call(1);

        assertThat(application.transactional(lock, () -> application.plain(lock, () -> "nested")))
                .isEqualTo("nested");
    }

    /** The isolation rule turns the claim into a reservation, which a rollback leaves for the reconciler. */
    @Test
    void reconcilingLock_thatMustReserve_isNotRejectedAsAClaim() throws Exception {
        declareLockAboveReadCommitted();

        assertThat(inContainersTransaction(application.reconciling().call(1), () -> "ran"))
                .isEqualTo("ran");
        assertThat(database.reservations).hasSize(1);
    }

    @Test
    void retryOfARequest_isToldOfItsReplay() throws Exception {
        AtomicBoolean isReplayed = new AtomicBoolean();
        Runnable onReplay = () -> isReplayed.set(true);
        application.transactional(withKeyOfRequest(application.call(1), new KeyUses(), onReplay), () -> "first");
        Call retry = withKeyOfRequest(application.call(1), new KeyUses(), onReplay);
        assertThat(isReplayed).isFalse();

        assertThat(application.transactional(retry, () -> "second")).isEqualTo("first");
        assertThat(isReplayed).isTrue();
    }

    @Test
    void secondCallOfARequest_isRejectedInItsTransactionToo_andFiresItsEvent() throws Exception {
        Call call = withKeyOfRequest(application.call(1), new KeyUses(), () -> {});

        application.inOwnTransaction(() -> {
            application.plain(call, () -> "first");
            return assertThatThrownBy(() -> application.plain(call, () -> "second"))
                    .hasMessageContaining("called the operation twice");
        });

        assertThat(events()).containsExactly(Outcome.REFUSED, Outcome.EXECUTED);
    }

    @Test
    void tickThatAnOutageSwallows_stillFiresItsEvent() throws Exception {
        Call tick = application.declaring("period", "30s").call(1).on(tickOfFragileTimer());
        database.onAcquire(_ -> OUTAGE);

        try (LogBook log = LogBook.open()) {
            assertThat(application.transactional(tick, () -> "ran")).isNull();
            assertThat(log.warnings()).anyMatch(line -> line.contains("a tick is missed"));
        }
        assertThat(events()).containsExactly(Outcome.UNAVAILABLE);
    }

    @Test
    void skippedCall_stillFiresItsEvent() throws Exception {
        Call call = application.declaring("whenInProgress", WhenInProgress.SKIP).call(1);

        application.transactional(call, () -> {
            assertThat(application.onOtherThread(() -> application.transactional(call, () -> "second")))
                    .isNull();
            return "first";
        });

        assertThat(events()).containsExactly(Outcome.IN_PROGRESS, Outcome.EXECUTED);
    }

    /** A transaction timeout would end the claim, and the next run could then overlap. */
    @Test
    void jobInItsTimersTransaction_reservesItsKey() throws Exception {
        inContainersTransaction(application.declaring("period", "1h").call(1), () -> "ran");

        assertThat(database.reservations).hasSize(1);
    }

    @BeforeEach
    void readOnTheCallingThread() {
        application.backgroundExecutor = Runnable::run;
    }
}
