// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;

import io.idempotent.internal.protocol.store.TransactionGuard.Written;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Transition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The database may roll a transaction back, or commit it early, and go on without telling the transaction manager. */
class GuardedTransactionTest extends AbstractAttemptTest {
    private final StagedTransaction transaction = application.transactions.begin();

    @BeforeEach
    void distrustTheDatabase() {
        guard.mayRestart = true;
    }

    private Attempt claim(int key) throws Exception {
        application.plain(application.call(key), () -> "done");
        return (Attempt) transaction.get(digest(key)).orElseThrow();
    }

    private Digest digest(int key) {
        return application.call(key).digest();
    }

    private GuardedTransaction guarded() {
        return GuardedTransaction.of(transaction, store).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # The records of three calls; whether the id is the same; whether DDL has committed; whether it may commit.
            PRESENT PRESENT PRESENT,     false, true,  true
            ABSENT ABSENT ABSENT,        false, false, false
            ABSENT PRESENT PRESENT,      false, false, false
            ABSENT ABSENT ABSENT,        true,  false, true
            PRESENT PRESENT ABSENT,      false, false, true
            PRESENT PRESENT ABSENT,      false, true,  false
            PROVISIONAL PRESENT PRESENT, true,  true,  false
            PRESENT PROVISIONAL PRESENT, true,  true,  false
            PRESENT PRESENT PROVISIONAL, true,  true,  false
            """)
    void commit_failsIfACallWasUndone_unlessASavepointProvablyDidIt(
            String records, boolean hasSameId, boolean hasCommittedEarly, boolean mayCommit) throws Exception {
        guard.transactionId = Optional.of("first");
        int key = 0;
        for (String record : records.split(" ", -1)) {
            guard.undone.put(claim(++key).call().digest(), Written.valueOf(record));
        }
        guard.transactionId = Optional.of(hasSameId ? "first" : "second");
        guard.hasCommittedEarly = hasCommittedEarly;

        if (mayCommit) {
            transaction.commit();
            application.runBackground();
            assertThat(store.announced).hasSize(3);
            assertThat(guard.releasedClaims).isEmpty();
        } else {
            assertTransactionLost(transaction::commit);
            assertWarnings(Message.ROLLED_BACK_BY_DATABASE);
        }
    }

    @Test
    void repeatedCheck_stillCoversTheNewestRecord() throws Exception {
        assertThat(guarded().commitsBeforeDdl()).isTrue();
        assertThat(guarded().hasUndoneCompletion()).isFalse();
        claim(1);
        claim(2);
        assertThat(guarded().hasUndoneCompletion()).isFalse();

        guard.undone.put(digest(2), Written.PROVISIONAL);

        assertThat(guarded().hasUndoneCompletion()).isTrue();
    }

    @Test
    void duplicateOfAnUndoneCall_getsNoReplay() throws Exception {
        claim(1);
        assertThat(application.plain(application.call(1), () -> "again")).isEqualTo("done");

        guard.undone.put(digest(1), Written.ABSENT);

        assertTransactionLost(() -> claim(1));
        assertThat(transaction.isRollbackOnly()).isTrue();
    }

    @Test
    void rollback_releasesAClaimThatDdlMayHaveCommitted_evenAfterAnOutage() throws Exception {
        claim(1);
        guard.reply = UNAVAILABLE;
        transaction.rollback();
        letPass(StagedApplication.LEASE);

        guard.reply = Transition.APPLIED;
        letPass(StagedApplication.LEASE);

        assertThat(guard.releasedClaims).containsExactly(digest(1));
    }

    @Test
    void commitBeforeTheMethodHasEnded_hasItsClaimCleanedUp() {
        assertThatThrownBy(() -> application.plain(application.call(1), doneAfter(transaction::commit)));

        application.runBackground();

        assertThat(guard.releasedClaims).containsExactly(digest(1));
    }

    @Test
    void undoneItemOfABatch_releasesTheNextItemFirst() throws Exception {
        guarded().follows(claim(1), claim(2));

        transaction.rollback();
        application.runBackground();

        assertThat(guard.releasedClaims).startsWith(digest(2), digest(1));
    }

    @Test
    void itemWhoseWritesDdlMayHaveCommitted_isLeftToTheOperator() throws Exception {
        application.plain(application.call(1), doneAfter(() -> guarded().defer(application.attempt())));

        transaction.rollback();
        application.runBackground();

        assertThat(store.completions).isEmpty();
        assertThat(guard.releasedClaims).isEmpty();
        assertWarnings(Message.BATCH_PARTLY_COMMITTED);
    }

    /** The database rejects the commit of an XA branch that it has rolled back. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyCallOfATransaction_isChecked_unlessItIsInAnXaBranch(boolean isXa) throws Exception {
        guard.isXa = isXa;
        claim(1);
        guard.undone.put(digest(1), Written.ABSENT);

        if (isXa) {
            assertThatCode(transaction::commit).doesNotThrowAnyException();
        } else {
            assertTransactionLost(transaction::commit);
        }
    }
}
