// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.attempt;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.idempotent.TransactionLostException;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.state.AttemptState;
import io.idempotent.internal.state.CompletionPolicy;

/**
 * The calls that a transactional resource method makes in a transaction. Such a call may return an error status that rolls the
 * transaction back, because the request's response is checked here before it is sent. Thread-safe.
 */
public final class JoinedCalls {
    /** Only the last attempt of each operation counts, since the resource method may retry in a new transaction. */
    private final Map<String, Attempt> attempts = new ConcurrentHashMap<>();

    private final boolean rejectsUndoneSuccess;

    /** Takes the setting {@code idempotent.http.reject-success-after-rollback}. */
    public JoinedCalls(boolean rejectsUndoneSuccess) {
        this.rejectsUndoneSuccess = rejectsUndoneSuccess;
    }

    /** Adds an attempt before its method runs. */
    public void add(Attempt attempt) {
        attempt.report(AttemptState::calledByResource);
        attempts.put(attempt.operationName(), attempt);
    }

    /**
     * Checks a success that is about to be sent.
     *
     * @throws TransactionLostException if that success would hide a rollback from the client
     */
    public void beforeSuccess() {
        List<Attempt> joined = List.copyOf(attempts.values());
        attempts.clear();
        for (Attempt attempt : joined) {
            AttemptState state = attempt.state();
            if (attempt.policy().hasRolledBackCaller(state)) {
                throw new TransactionLostException(
                        attempt.operationName(),
                        "the method returned an error status, which rolled back its caller's transaction, but the resource"
                                + " method responded with a success. Pass the status on, or give the method REQUIRES_NEW.",
                        null);
            }
            if (CompletionPolicy.isUndoneByCaller(state)) {
                reportUndoneSuccess(attempt);
            }
        }
    }

    /** The application may know of the rollback, as in a dry run. So its response stays, unless it has chosen the safer default. */
    private void reportUndoneSuccess(Attempt attempt) {
        if (attempt.warnings().isSuppressed(Message.SUCCESS_AFTER_ROLLBACK)) {
            return;
        }
        attempt.warnings()
                .once(
                        Message.SUCCESS_AFTER_ROLLBACK,
                        "a resource method responded with a success, although the transaction of this call rolled back"
                                + " afterwards, for example after a timeout or a caught exception. "
                                + (rejectsUndoneSuccess
                                        ? "Its client gets 503 instead"
                                        : "Its client will not retry. Set idempotent.defaults=1.2, so that it gets 503")
                                + ". Suppress this check if the rollback is intended");
        if (rejectsUndoneSuccess) {
            throw new TransactionLostException(
                    attempt.operationName(),
                    "its caller's transaction rolled back after the method had returned.",
                    null);
        }
    }
}
