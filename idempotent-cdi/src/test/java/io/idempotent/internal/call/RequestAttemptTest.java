// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.idempotent.IdempotencyException;
import io.idempotent.OperationInProgressException;
import io.idempotent.Refusal;
import io.idempotent.internal.call.AttemptCompletion.Step;
import io.idempotent.spi.PendingAnswer.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A call that came with a request ends with its method and its answer. */
class RequestAttemptTest {
    private final StagedApplication application = new StagedApplication();
    private final Call call = application.call(1);
    private final AtomicInteger ran = new AtomicInteger();

    private Object run() {
        ran.incrementAndGet();
        return "done";
    }

    private Object again() throws Exception {
        return application.plain(call, this::run);
    }

    @Test
    void answerThatCannotBeWritten_doesNotFreeTheKeyOfAMethodThatSucceeded() throws Exception {
        RequestAttempt exchange = application.begun(call);
        application.joined(exchange, this::run);
        exchange.answered(Kind.ERROR, Optional.empty());

        assertThat(again()).isEqualTo("done");
        assertThat(ran).hasValue(1);
    }

    /** As a retry within the attempt: a charge times out, and the next try is told to come again. */
    @ParameterizedTest
    @CsvSource({"1, RELEASE, false", "2, LEAVE, true"})
    void answerThatSaysNotDone_freesAReconciledKey_onlyAfterASingleRun(int runs, Step step, boolean isInDoubt) {
        Attempt attempt = application.begun(application.reconciling().call(1)).attempt();
        for (int i = 0; i < runs; i++) {
            attempt.begin();
        }

        assertThat(attempt.answered(Kind.NOT_DONE)).isEqualTo(step);
        assertThat(attempt.endsInDoubt()).isEqualTo(isInDoubt);
    }

    @Test
    void runAfterAnAnswerThatSaysNotDone_canEndInDoubt() {
        Attempt attempt = application.begun(application.reconciling().call(1)).attempt();
        attempt.begin();
        attempt.answered(Kind.NOT_DONE);

        attempt.begin();

        assertThat(attempt.endsInDoubt()).isTrue();
    }

    /** As the last try of an asynchronous retry, whose first one has timed out. */
    @Test
    void failureBesideARunThatGoesOn_leavesTheKeyToItsLease() throws Exception {
        application.stagedBehind(call, attempt -> {
            application.beginning(attempt, CompletableFuture::new);
            return application.beginning(attempt, () -> CompletableFuture.failedFuture(new IllegalStateException()));
        });

        assertThatExceptionOfType(OperationInProgressException.class).isThrownBy(this::again);
    }

    @Test
    void failedAnswer_ofAMethodThatDidNotRun_freesTheKey() throws Exception {
        application.begun(call).answered(Kind.ERROR, Optional.empty());

        again();
        assertThat(ran).hasValue(1);
    }

    @Test
    void successThatNoInterceptorSaw_isDone_andNeverRunsAgain() {
        application.begun(call).answered(Kind.SUCCESS, Optional.empty());

        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(this::again)
                .hasFieldOrPropertyWithValue("refusal", Refusal.ANSWER_GONE);
        assertThat(ran).hasValue(0);
    }

    /** Nobody tells whether its object ran: the end of the lease frees, and nothing before. */
    @Test
    void requestWithoutInterceptors_thatIsNeverAnswered_keepsItsKeyUntilItsLeaseEnds() throws Exception {
        application.begun(call, RequestAttempt.Service.ALONE).unanswered();

        assertThatExceptionOfType(OperationInProgressException.class).isThrownBy(this::again);
        assertThat(ran).hasValue(0);
        application.ticker.advance(StagedApplication.LEASE);
        assertThat(again()).isEqualTo("done");
    }

    @Test
    void resultThatCannotBeWritten_forWhateverReason_isDoneAndGone() throws Exception {
        for (String result : new String[] {TextCodec.UNWRITABLE, TextCodec.UNLINKED}) {
            Call other = application.call(result.length());
            assertThat(application.plain(other, () -> result)).isEqualTo(result);
            assertThatExceptionOfType(IdempotencyException.class)
                    .isThrownBy(() -> application.plain(other, this::run))
                    .hasFieldOrPropertyWithValue("refusal", Refusal.ANSWER_GONE);
        }
        assertThat(ran).hasValue(0);
        assertThat(application.renewable()).isZero();
    }
}
