// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.TransactionLostException;
import io.idempotent.internal.feature.http.RequestAttempt;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Hold;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Tests how an attempt ends if it runs in its caller's transaction. */
class JoinedCompletionTest extends CompletionFixture {

    @Test
    void joinedTransaction_isTheEndOfTheAttempt() throws Exception {
        store.transactional();
        StagedTransaction outer = application.transactions.begin();
        plain(this::counted);
        application.transactions.leave();
        assertInProgress();
        assertThat(store.announced).isEmpty();

        outer.commit();
        assertThat(store.announced).hasSize(1);
        assertThat(plain(this::counted)).isEqualTo("result 1");
    }

    /** The caller already has its result, so the failure can only be logged. */
    @Test
    void joinedTransactionWhoseEndCannotBeReported_isLogged() throws Exception {
        StagedApplication broken =
                new StagedApplication(transactions -> new StagedStore(application.ticker, transactions) {
                    @Override
                    public boolean committed(Hold hold, Completion completion) {
                        throw new NoClassDefFoundError("removed with the application");
                    }
                });
        broken.store.transactional();
        try (LogBook log = LogBook.open()) {
            StagedTransaction outer = broken.transactions.begin();
            broken.plain(broken.call(1), this::counted);
            broken.transactions.leave();
            outer.commit();
            assertThat(log.warnings())
                    .singleElement()
                    .asString()
                    .startsWith("IDEMPOTENT-364 ")
                    .contains("the outcome of a call was not recorded");
        }
    }

    @Test
    void joinedTransaction_isRenewedUntilItEnds() throws Exception {
        StagedTransaction outer = application.transactions.begin();
        plain(this::counted);
        assertThat(application.renewable()).isEqualTo(1);
        outer.rollback();
        assertThat(application.renewable()).isZero();
    }

    @Test
    void joinedTransactionThatRollsBack_takesItsClaimAlong() throws Exception {
        store.transactional();
        StagedTransaction outer = application.transactions.begin();
        plain(this::counted);
        assertThat(application.renewable()).isZero();
        outer.rollback();
        application.transactions.leave();

        assertThat(application.background).isEmpty();
        assertThat(store.lost).hasSize(1);
        assertReleased();
    }

    /** An interceptor throws before the method begins, and the caller still commits its transaction. */
    @Test
    void claimOfAMethodThatDidNotBegin_isWithdrawn() throws Exception {
        store.transactional();
        StagedTransaction outer = application.transactions.begin();
        assertThatThrownBy(() -> application.before(application.call(1), new IllegalStateException("refused")))
                .isInstanceOf(IllegalStateException.class);
        outer.commit();
        application.transactions.leave();
        assertReleased();
    }

    /** A response may end later than the transaction: then a lease protects the key, and the background releases it. */
    @Test
    void requestInATransactionThatRollsBack_releasesItsKeyInTheBackground() throws Exception {
        store.transactional();
        StagedTransaction outer = application.transactions.begin();
        RequestAttempt exchange = application.begun(application.call(1));
        application.joined(exchange, this::counted);
        outer.rollback();
        application.transactions.leave();
        assertThat(application.renewable()).isZero();

        application.runBackground();
        assertThat(store.releases).hasSize(1);
        assertReleased();
    }

    @Test
    void joinedTransactionThatRollsBack_releasesAStoreOutsideAtOnce() throws Exception {
        StagedTransaction outer = application.transactions.begin();
        plain(this::counted);
        outer.rollback();
        assertThat(application.background).isEmpty();
        application.transactions.leave();
        assertReleased();
    }

    @Test
    void joinedTransactionWhoseEndIsUnknown_isSettledByTheNextCall() throws Exception {
        store.transactional();
        StagedTransaction outer = application.transactions.begin();
        plain(this::counted);
        outer.commitUnheard();
        application.transactions.leave();
        assertThat(store.lost).hasSize(1);
        assertThat(plain(this::counted)).isEqualTo("result 1");
    }

    @Test
    void rejectionInAJoinedTransactionThatRollsBack_isForgottenWithIt() throws Exception {
        store.transactional();
        StagedTransaction outer = application.transactions.begin();
        assertThatThrownBy(() -> plain(failing(new Declined("limit")))).isInstanceOf(Declined.class);
        outer.rollback();
        application.transactions.leave();
        assertReleased();
    }

    @Test
    void rejectionInAJoinedTransaction_afterTheLeaseWasLost_disturbsNobody() {
        store.transactional();
        StagedTransaction outer = application.transactions.begin();
        assertThatThrownBy(() -> plain(failing(new Declined("limit")))).isInstanceOf(Declined.class);
        application.ticker.advance(StagedApplication.LEASE);
        outer.rollback();
        application.transactions.leave();
        application.runBackground();
        assertThat(store.releases).isEmpty();
    }

    @Test
    void failureInAJoinedTransactionThatRollsBack_releasesTheKey() throws Exception {
        store.transactional();
        StagedTransaction outer = application.transactions.begin();
        assertThatThrownBy(() -> plain(failing(new IllegalStateException()))).isInstanceOf(IllegalStateException.class);
        outer.rollback();
        application.transactions.leave();
        application.runBackground();
        assertReleased();
    }

    @Test
    void joinedTransactionThatCommitsWithoutTheCommitPoint_isDone_butItsResultIsGone() throws Exception {
        store.transactional();
        StagedTransaction outer = application.transactions.begin();
        assertThatExceptionOfType(TransactionLostException.class)
                .isThrownBy(() -> plain(() -> {
                    application.transactions.leave();
                    return counted();
                }));
        outer.commit();
        application.runBackground();
        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> plain(this::counted))
                .hasFieldOrPropertyWithValue("refusal", Refusal.ANSWER_GONE);
        assertThat(ran).hasValue(1);
    }
}
