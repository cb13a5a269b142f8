// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Objects;

import io.idempotent.ResultNotStorableException;
import io.idempotent.internal.protocol.ResultState.StoreEntry;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.value.outcome.OutcomeFormat;
import io.idempotent.spi.Completion;
import org.jspecify.annotations.Nullable;

/** Serializes results and exceptions into the entries that are stored for duplicates. */
public final class OutcomeSerializer {
    private OutcomeSerializer() {}

    /**
     * Serializes the result of a call. There is one special case: a timeout has interrupted the method, the method has
     * returned anyway, and a fallback has replaced its result. The call is then stored as a success without a result,
     * because the method has had its effect, but duplicates must not get the fallback's result.
     */
    public static StoreEntry result(Attempt attempt, @Nullable Object result) {
        boolean isReplaced = attempt.state().method() instanceof MethodState.Returned returned
                && returned.wasInterrupted()
                && !Objects.equals(returned.result(), result);
        return isReplaced
                ? successWithoutResult(attempt)
                : of(attempt, attempt.call().success(result), false);
    }

    public static StoreEntry successWithoutResult(Attempt attempt) {
        return of(attempt, attempt.call().successWithoutStoredResult(), false);
    }

    static StoreEntry failure(Attempt attempt, CallState.Threw threw) {
        return of(attempt, attempt.call().failure(threw.failure()), threw.type().isUndeclared());
    }

    static StoreEntry release(Attempt attempt) {
        return of(attempt, Completion.FREE, false);
    }

    /** Serializes the result or exception of a call whose outcome no transaction has recorded. */
    static ResultState serialized(Attempt attempt, CallState exit) {
        try {
            return new ResultState.Serialized(
                    exit instanceof CallState.Threw threw
                            ? failure(attempt, threw)
                            : serializeIfStorable(attempt, ((CallState.Returned) exit).result()));
        } catch (RuntimeException unstorable) {
            return new ResultState.Unstorable(unstorable);
        }
    }

    /**
     * Serializes the result. If that fails, returns an outcome that means "succeeded, but no result is available". The
     * method has had its effect, so a retry must not run it again.
     */
    private static StoreEntry serializeIfStorable(Attempt attempt, @Nullable Object result) {
        try {
            return result(attempt, result);
        } catch (ResultNotStorableException unstorable) {
            attempt.warnings()
                    .each(
                            Message.RESULT_NOT_STORED,
                            "Duplicates of this call will get no result. " + OutcomeFormat.describe(unstorable));
            return successWithoutResult(attempt);
        }
    }

    private static StoreEntry of(Attempt attempt, Completion completion, boolean isUndeclared) {
        return new StoreEntry(completion, attempt.outcomes().ending(completion), isUndeclared);
    }
}
