// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import io.idempotent.Recovery;
import io.idempotent.internal.operator.OperatorRecords;
import io.idempotent.internal.operator.RecordDetails;
import io.idempotent.internal.protocol.EventPublisher;
import io.idempotent.internal.protocol.TestOperations;
import io.idempotent.internal.store.doubt.InDoubtRecords;
import io.idempotent.internal.store.doubt.InDoubtRecords.InDoubtRecord;
import io.idempotent.internal.store.doubt.ReconciliationDecision;
import io.idempotent.internal.store.sql.AbstractSqlTest;
import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.RowClaims;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.SqlFixture;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.Reservation;
import io.idempotent.testing.OnDatabases;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What an operator has written stays with the call, whatever the reconciler or a retry does afterwards. */
@OnDatabases
class VerdictNotesTest extends AbstractSqlTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final String ANNAS_DOUBT = "to be asked about again, says anna: the bank is looking";
    private static final String BENS_RELEASE = "did not happen, says ben: not in the report";

    private final Digest digest = anyDigest();

    /** The ways in which a retry gets the key of a released row. */
    enum Retry {
        RESERVATION,
        RESERVATION_OF_A_RETIRED_ROW,
        CLAIM,
        CLAIM_IN_PLACE,
        BATCH
    }

    @BeforeEach
    void clearTables() {
        fixture.clear();
    }

    private OperatorRecords records() {
        return SqlAdmin.of(store).records(store, TestOperations.NONE, EventPublisher.NONE, false);
    }

    private InDoubtRecords doubts() {
        return SqlAdmin.of(store).doubts();
    }

    private Reservation call() {
        return reservation(digest, new Reservation.Origin(Optional.empty(), "operation", "key"), Recovery.RECONCILE);
    }

    private void leaveInDoubt(Duration askAfter) {
        store.doubt(hold(store.acquire(call())), Doubt.FAILED, askAfter);
    }

    private RecordDetails read() {
        return records().findByKeyPart("key", 1, () -> false).calls().getFirst();
    }

    private List<String> readNote() {
        return read().record().note().orElse("").lines().toList();
    }

    private void annaIsNotSure() {
        assertThat(records().askAgain(read().record().id(), "anna", "the bank is looking"))
                .isTrue();
    }

    private void benReleases() {
        assertThat(records().free(read().record().id(), "ben", "not in the report"))
                .isTrue();
    }

    private InDoubtRecord askReconciler() throws Exception {
        server().execute("UPDATE idempotency_reservation SET ask_at = 0");
        return doubts().claim(doubts().due("operation", 1).getFirst(), HOUR).orElseThrow();
    }

    private void reconcilerFinds(String reason) throws Exception {
        assertThat(doubts().settle(askReconciler(), ReconciliationDecision.stillInDoubt(HOUR, "unknown: " + reason)))
                .isTrue();
    }

    @Test
    void verdict_replacesOnlyThePreviousVerdict() throws Exception {
        leaveInDoubt(Duration.ZERO);
        reconcilerFinds("first");
        annaIsNotSure();

        reconcilerFinds("second");
        reconcilerFinds("third");
        assertThat(readNote()).containsExactly(ANNAS_DOUBT, "unknown: third");

        doubts().settle(
                        askReconciler(),
                        ReconciliationDecision.done(keep("paid").outcome(), "happened: booked"));
        assertThat(readNote()).containsExactly(ANNAS_DOUBT, "happened: booked");
    }

    @Test
    void noteThatIsWrittenWhileTheReconcilerRuns_survivesItsVerdict() throws Exception {
        leaveInDoubt(Duration.ZERO);
        InDoubtRecord running = askReconciler();
        annaIsNotSure();

        doubts().settle(running, ReconciliationDecision.notDone("did not happen: no such charge"));

        assertThat(readNote()).containsExactly(ANNAS_DOUBT, "did not happen: no such charge");
    }

    @Test
    void noteBeforeTheFirstQuestion_isStored_andDoesNotHastenThatQuestion() throws Exception {
        leaveInDoubt(HOUR);

        annaIsNotSure();

        assertThat(readNote()).containsExactly(ANNAS_DOUBT);
        assertThat(doubts().due("operation", 1)).isEmpty();
    }

    /** The note leaves room for only a few letters of the verdict, which must not pass for an operator's line later. */
    @Test
    void longNote_isNeverDisplaced_andCannotPoseAsAnotherLine() throws Exception {
        String start = "to be asked about again, says anna: x unknown: ";
        String filling = "y".repeat(Row.VERDICT_LENGTH - start.length() - "\nunk".length());
        leaveInDoubt(Duration.ZERO);
        records().askAgain(read().record().id(), "anna", "x\nunknown: " + filling);

        reconcilerFinds("first");
        reconcilerFinds("second");

        assertThat(readNote()).containsExactly(start + filling);
    }

    @Test
    void lineThatSqlHasWritten_countsAsAnOperators() throws Exception {
        leaveInDoubt(Duration.ZERO);
        server().execute("UPDATE idempotency_reservation SET verdict_note = 'by hand: carl has called'");

        reconcilerFinds("first");

        assertThat(readNote()).containsExactly("by hand: carl has called", "unknown: first");
    }

    @ParameterizedTest
    @EnumSource
    void retry_inheritsWhatOperatorsHaveWritten(Retry retry) throws Exception {
        leaveInDoubt(Duration.ZERO);
        annaIsNotSure();
        reconcilerFinds("first");
        benReleases();

        assertThat(acquire(retry)).isInstanceOf(Acquisition.Acquired.class);

        assertThat(readNote()).containsExactly("earlier: " + BENS_RELEASE, "earlier: " + ANNAS_DOUBT);
    }

    private Acquisition acquire(Retry retry) throws Exception {
        Reservation claimed = reservation(digest);
        Reservation another = reservation(anyDigest(), new Reservation.Origin(Optional.empty(), "operation", "other"));
        return switch (retry) {
            case RESERVATION -> store.acquire(call());
            case RESERVATION_OF_A_RETIRED_ROW -> {
                server().execute("UPDATE idempotency_reservation SET attempt = " + Row.FencingToken.MAX_ATTEMPT);
                yield store.acquire(call());
            }
            case CLAIM -> server().newTransaction().call(() -> store.claim(claimed, keep("paid")));
            case CLAIM_IN_PLACE -> server().newTransaction().call(() -> claimInPlace(claimed));
            case BATCH ->
                server().newTransaction()
                        .call(() -> store.claimAll(List.of(claimed, another), keep("paid")))
                        .getFirst();
        };
    }

    /** Only some dialects can update the old row in a claim. The others replace it. */
    private Acquisition claimInPlace(Reservation claimed) throws SQLException {
        SqlDatabase sql = fixture.database(SqlFixture.SHORT_TIMEOUTS);
        Optional<RowClaims> statements = sql.dialect().rowClaims();
        if (statements.isEmpty()) {
            return store.claim(claimed, keep("paid"));
        }
        Claim claim = new Claim(claimed, keep("paid"), false, () -> {});
        return sql.inCallersTransaction(session -> {
            Row old = sql.dialect().read(session, digest).orElseThrow();
            return statements.get().takeOver(session, claim, old.asOldRow()).orElseThrow();
        });
    }

    @Test
    void retryThatFails_isShownAsFailed_andPassesTheNoteOn() {
        leaveInDoubt(Duration.ZERO);
        benReleases();
        assertThat(read().hasFailed()).isFalse();

        store.release(hold(store.acquire(call())));
        assertThat(read().hasFailed()).isTrue();

        store.completeApart(hold(store.acquire(call())), keep("paid"));
        assertThat(readNote()).containsExactly("earlier: " + BENS_RELEASE);
    }

    @Test
    void callAfterTheRetention_inheritsNothing() {
        leaveInDoubt(Duration.ZERO);
        benReleases();
        store.completeApart(hold(store.acquire(call())), keep("paid"));
        fixture.end(digest);

        assertThat(store.acquire(call())).isInstanceOf(Acquisition.Acquired.class);

        assertThat(readNote()).isEmpty();
    }

    @Test
    void releasedRecord_waitsForItsRetryForTheWholeRetention() {
        leaveInDoubt(Duration.ZERO);
        benReleases();
        assertThat(readRetention()).isGreaterThan(RETENTION.minusMinutes(5));

        store.acquire(reservation(digest));
        benReleases();
        assertThat(readRetention()).as("of a running call").isGreaterThan(RETENTION.minusMinutes(5));

        store.completeApart(hold(store.acquire(call())), keep("paid"));
        assertThat(records().runAgain(read().record().id(), "anna", "wrong amount"))
                .isTrue();
        assertThat(readRetention()).as("of a finished call").isGreaterThan(RETENTION.minusMinutes(5));
    }

    private Duration readRetention() {
        return Duration.ofMillis(server().number("SELECT expires_at - handled_at FROM idempotency_reservation"));
    }
}
