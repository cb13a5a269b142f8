// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;

import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.support.settings.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A resource method must not respond with a success if the transaction of its idempotent calls has rolled back. */
class JoinedCallsTest extends AbstractAttemptTest {
    private JoinedCalls calls = new JoinedCalls();

    private Object call(int key, String result) throws Exception {
        application.joinedCalls = Optional.of(calls);
        Call call = application.call(key);
        Operation operation = call.operation().withResponseFormat(new StagedRequest(application));
        return application.plain(new Call(operation, call.digest(), call.fingerprint(), call.origin()), () -> result);
    }

    private void callInATransaction(int key, String result) throws Exception {
        application.inOwnTransaction(() -> call(key, result));
    }

    private void callInTheResourceMethod(String result) throws Exception {
        application.inOwnTransaction(() -> {
            calls = calls.in(application.transactions.get());
            return call(1, result);
        });
    }

    @Test
    void commit_allowsTheSuccess() throws Exception {
        callInTheResourceMethod("done");

        calls.beforeSuccess(false);

        assertWarnings();
    }

    @Test
    void rollbackForAnErrorStatus_failsTheSuccess_once() throws Exception {
        callInTheResourceMethod("ERROR");

        assertTransactionLost(() -> calls.beforeSuccess(true));
        calls.beforeSuccess(true);
    }

    @Test
    void callersRollback_failsTheSuccess() throws Exception {
        application.committing = StagedTransaction::rollback;
        callInTheResourceMethod("done");

        assertTransactionLost(() -> calls.beforeSuccess(false));
        assertWarnings(Message.SUCCESS_AFTER_ROLLBACK);
    }

    @Test
    void callBeforeTheResourceMethod_countsIfItIsInThatTransaction() throws Exception {
        StagedTransaction transaction = application.transactions.begin();
        call(1, "done");
        JoinedCalls ofThisTransaction = calls.in(Optional.of(transaction));
        JoinedCalls ofAnother = calls.in(Optional.of(new StagedTransaction(application.transactions)));

        transaction.rollback();

        ofAnother.beforeSuccess(false);
        assertTransactionLost(() -> ofThisTransaction.beforeSuccess(false));
    }

    @Test
    void earlierRollbackForAnErrorStatus_failsTheSuccess() throws Exception {
        callInATransaction(2, "ERROR");
        callInTheResourceMethod("done");

        assertTransactionLost(() -> calls.beforeSuccess(false));
    }

    @Test
    void unknownTransaction_errorStatus_isNotMadeUpForByAnotherKey() throws Exception {
        callInATransaction(1, "ERROR");
        callInATransaction(2, "done");

        assertTransactionLost(() -> calls.beforeSuccess(false));
        assertWarnings(Message.RESOURCE_NOT_OBSERVED);
    }

    @ParameterizedTest
    @CsvSource({"ERROR, 1", "done, 2"})
    void unknownTransaction_retryThatCommits_allowsTheSuccess(String firstResult, int keyOfRetry) throws Exception {
        application.committing = StagedTransaction::rollback;
        callInATransaction(1, firstResult);
        application.committing = StagedTransaction::commit;
        callInATransaction(keyOfRetry, "done");

        calls.beforeSuccess(false);

        assertWarnings(Message.RESOURCE_NOT_OBSERVED);
    }
}
