// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

import io.idempotent.AlreadySucceededException;
import io.idempotent.OnErrorStatus;
import io.idempotent.internal.protocol.StagedRequest.Route;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.spi.Transition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** An ending after which a retry repeats or misses an effect is reported, unless the application has asked for it. */
class EndingWarningsTest extends AbstractAttemptTest {
    private final StagedRequest request = new StagedRequest(application);

    @Test
    void errorStatusWithoutATransaction_isRecorded() throws Exception {
        request.run(Route.HEADER_WITHOUT_TRANSACTION, () -> "ERROR");
        request.send("ERROR");

        assertThat(request.retry()).isEqualTo("ERROR");
        assertWarnings(Message.ERROR_STATUS_RECORDED);
    }

    @ParameterizedTest
    @CsvSource({"COMMIT, ERROR, ERROR", "COMMIT, NOT_DONE, runs", "ROLL_BACK, ERROR, runs"})
    void errorStatusThatEndsAsDeclared_isNotReported(OnErrorStatus declared, String status, String retry)
            throws Exception {
        application.declaring("onErrorStatus", declared);

        request.run(Route.HEADER, () -> status);
        request.send(status);

        assertThat(request.retry()).isEqualTo(retry);
        assertWarnings();
    }

    @Test
    void failedStageWhoseCallerCommits() throws Exception {
        application.inOwnTransaction(
                () -> application.async(application.call(1), () -> CompletableFuture.failedFuture(new Exception())));

        assertWarnings(Message.COMMITTED_BUT_RELEASED);
    }

    @Test
    void innerCallThatIsNotDone() throws Exception {
        application.plain(application.call(1), () -> application.plain(application.call(2), () -> "done"));
        assertWarnings();

        application.plain(
                application.call(3),
                () -> application.plain(
                        application.call(4),
                        doneAfter(() -> application.attempt().markNotDone())));
        assertWarnings(Message.INNER_CALL_NOT_DONE);
    }

    @Test
    void innerCallThatHasAlreadySucceeded() {
        assertThatThrownBy(
                () -> application.plain(application.call(1), throwing(new AlreadySucceededException("inner"))));

        assertWarnings(Message.INNER_CALL_ALREADY_SUCCEEDED);
    }

    @Test
    void endThatAShutdownKeepsFromTheStore() throws Exception {
        application.backgroundExecutor = task -> {
            throw new RejectedExecutionException();
        };
        application.plain(application.call(1), doneAfter(application.transactions::begin));

        application.transactions.staged().rollback();

        assertWarnings(Message.OUTCOME_NOT_RECORDED);
    }

    @Test
    void stageThatHasLostItsKeyWhenItsCallerCommits() throws Exception {
        store.onComplete(Transition.NOT_OWNER);
        application.inOwnTransaction(
                () -> application.async(application.call(1), () -> CompletableFuture.completedFuture("done")));

        application.runBackground();

        assertWarnings(Message.SUCCESS_NOT_RECORDED);
    }

    @Test
    void retryInTheTransactionOfAFailedRun() {
        SyncDriver driver = application.drivers.sync();
        assertThatThrownBy(() -> application.inOwnTransaction(() ->
                        driver.call(application.call(1), CallDriver.Caller.UNKNOWN, attempt -> {
                            assertThatThrownBy(() ->
                                    driver.atMethod(attempt.orElseThrow(), throwing(new IllegalStateException())));
                            return driver.inside(attempt.orElseThrow(), () -> "done");
                        })))
                .hasMessageContaining(Message.RETRY_IN_TRANSACTION.id());

        assertWarnings(Message.RETRY_IN_TRANSACTION);
    }
}
