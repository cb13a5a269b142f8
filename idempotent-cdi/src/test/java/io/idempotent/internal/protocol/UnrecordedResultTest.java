// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import io.idempotent.StoreUnavailableException;
import io.idempotent.TransactionLostException;
import io.idempotent.spi.Transition;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A message says that the method did not run only if that is true. */
class UnrecordedResultTest extends CompletionFixture {

    @Test
    void storeThatFailsAtTheCommitPoint_doesNotClaimThatNothingWasDone() {
        store.transactional().onComplete(Transition.unavailable(new IllegalStateException("down")));

        assertThatExceptionOfType(StoreUnavailableException.class)
                .isThrownBy(() -> transactional(this::counted))
                .withMessageNotContaining("nothing was done")
                .satisfies(
                        thrown -> assertThat(thrown.refusal().detail()).doesNotContainIgnoringCase("nothing was done"));
        assertThat(ran).hasValue(1);
    }

    @Test
    void claimThatFailsAtTheCommitPoint_doesNotClaimThatTheMethodDidNotRun() {
        store.transactional().onComplete(Transition.unavailable(new IllegalStateException("down")));
        StagedTransaction outer = application.transactions.begin();

        assertThatExceptionOfType(TransactionLostException.class)
                .isThrownBy(() -> plain(this::counted))
                .withMessageNotContaining("did not run");
        assertThatExceptionOfType(TransactionLostException.class)
                .isThrownBy(() -> plain(this::counted))
                .withMessageContaining("The method did not run");
        assertThat(ran).hasValue(1);
        outer.rollback();
    }
}
