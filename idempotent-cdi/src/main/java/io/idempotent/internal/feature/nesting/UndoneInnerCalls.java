// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.nesting;

import io.idempotent.internal.bridge.PendingAnswer;
import io.idempotent.internal.protocol.Attempt;
import io.idempotent.internal.protocol.ResultWriter;
import io.idempotent.internal.protocol.Transaction;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.support.settings.Message;
import org.jspecify.annotations.Nullable;

/**
 * Rolls back a success while an inner call still needs a retry. The retry of the outer call would be replayed, and so
 * never reach the inner one. An error status is stored, because it shows that the method has noticed the inner result.
 */
public record UndoneInnerCalls(ResultWriter next) implements ResultWriter {
    @Override
    public void write(Attempt attempt, Transaction transaction, @Nullable Object result) {
        if (!attempt.innerCalls().areDone()
                && isFinal(attempt.call())
                && attempt.outcomes().kind(result) == PendingAnswer.Kind.SUCCESS) {
            attempt.warnings()
                    .reject(
                            Message.INNER_CALL_NOT_DONE,
                            "an idempotent call within it was not done, for example after markNotDone(). A retry would never"
                                    + " reach that call, so the transaction rolls back. Call markNotDone() in the outer"
                                    + " method, too. If that method handles the inner call's result, suppress this check");
        }
        next.write(attempt, transaction, result);
    }

    /** The next run of a job or a lock reaches the inner call again, and so does any retry without a key. */
    private static boolean isFinal(Call call) {
        return call.hasKey()
                && !call.definition().isLock()
                && !call.definition().hasPeriod();
    }
}
