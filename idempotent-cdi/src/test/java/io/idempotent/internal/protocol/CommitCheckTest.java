// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

import io.idempotent.Refusal;
import io.idempotent.internal.protocol.operation.TransactionRules;
import io.idempotent.internal.server.ejb.ApplicationExceptions;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.spi.Transition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** If the transaction manager can report a failed commit as a success, only the database's word counts. */
class CommitCheckTest extends AbstractAttemptTest {
    @BeforeEach
    void distrustTheTransactionManager() {
        guard.mayLoseCommits = true;
    }

    private void loseCommits() {
        application.committing = transaction -> {
            guard.reply = Transition.NOT_OWNER;
            transaction.rollbackButReportACommit();
        };
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lostCommit_failsTheCall_andItsRetryRunsOnce(boolean isXa) throws Exception {
        guard.isXa = isXa;
        loseCommits();
        assertTransactionLost(() -> application.transactional(application.call(1), () -> "lost"));
        assertThat(store.announced).isEmpty();

        guard.reply = Transition.APPLIED;
        application.committing = StagedTransaction::commit;

        assertThat(application.transactional(application.call(1), () -> "second"))
                .isEqualTo("second");
        assertThat(application.transactional(application.call(1), () -> "third"))
                .isEqualTo("second");
        assertWarnings(Message.COMMIT_NOT_CONFIRMED);
    }

    @ParameterizedTest
    @CsvSource({
        "true, retention, PT1H, 0",
        "true, retention, PT59M, 1",
        "true, period, P1D, 1",
        "false, retention, P1D, 1"
    })
    void proof_isAMarkerUnlessTheRecordIsSureToStay(boolean isXa, String attribute, String value, int markers)
            throws Exception {
        guard.isXa = isXa;
        application.committing = transaction -> {
            assertThat(guard.markers).hasSize(markers);
            transaction.commit();
        };

        application.transactional(application.declaring(attribute, value).call(1), () -> "done");

        assertThat(store.announced).hasSize(1);
        assertWarnings();
    }

    @Test
    void markerThatCannotBeWritten_rollsTheCallBack() {
        guard.reply = UNAVAILABLE;

        assertRejected(Refusal.UNAVAILABLE, () -> application.transactional(application.call(1), () -> "done"));
    }

    @Test
    void callersTransaction_getsNoMarker_becauseItEndsAfterTheCheck() throws Exception {
        application.inOwnTransaction(() -> application.plain(application.call(1), () -> "done"));

        assertThat(guard.markers).isEmpty();
        assertThat(store.announced).hasSize(1);
    }

    @Test
    void claimsOfOneTransaction_shareAProof_andAreAnnouncedAfterIt() throws Exception {
        application.committing = transaction -> {
            transaction.commit();
            assertThat(guard.markers).hasSize(1);
            assertThat(store.announced).isEmpty();
        };

        claimTwoKeys();

        assertThat(store.announced).hasSize(2);
    }

    @Test
    void claimsOfALostCommit_areNotAnnounced() {
        loseCommits();

        assertTransactionLost(this::claimTwoKeys);

        assertThat(store.announced).isEmpty();
    }

    private void claimTwoKeys() throws Exception {
        CommitCheck check = application.drivers.sync().newCommitCheck();
        Callable<Object> method = doneAfter(() -> application.attempt().checkedBy(check));
        check.after(() -> application.inOwnTransaction(() -> List.of(
                application.plain(application.call(1), method), application.plain(application.call(2), method))));
    }

    @Test
    void lostCommitOfAnEjb_failsTheResponse() throws Exception {
        JoinedCalls calls = new JoinedCalls();
        application.joinedCalls = Optional.of(calls);
        application.rules = new TransactionRules(
                TransactionRules.Start.FOR_EACH_CALL, List.of(), List.of(), ApplicationExceptions.ANNOTATED);

        loseCommits();

        application.inOwnTransaction(() -> application.plain(application.call(1), () -> "lost"));

        assertTransactionLost(() -> calls.in(Optional.empty()).beforeSuccess(false));
    }
}
