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

    /** Adds an attempt before its method runs. */
    public void add(Attempt attempt) {
        attempt.report(AttemptState::calledByResource);
        attempts.put(attempt.operationName(), attempt);
    }

    /**
     * Checks a success that is about to be sent.
     *
     * @throws TransactionLostException if the resource method has ignored an error status that rolled back its transaction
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
                warnOfUndoneSuccess(attempt);
            }
        }
    }

    /** The application may know of the rollback, as in a dry run, so its response stays. */
    private static void warnOfUndoneSuccess(Attempt attempt) {
        attempt.warnings()
                .once(
                        Message.SUCCESS_AFTER_ROLLBACK,
                        "a request got a success, although the transaction of this call rolled back afterwards, for example"
                                + " after a timeout or a caught exception. Its client will not retry. Put @Idempotent on the"
                                + " resource method, so that the client gets 503, or suppress this if it is intended");
    }
}
