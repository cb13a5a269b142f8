// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operator;

import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

import io.idempotent.IdempotencyRecord;

/**
 * A call as it is now, with what an operator can do about it.
 *
 * @param actions the actions that the call's state allows
 * @param resultForm describes the JSON that {@link Action#HAPPENED} takes; empty if the method returns nothing, or if
 *     that action is not allowed
 */
public record CurrentCall(RecordDetails details, Set<Action> actions, Optional<String> resultForm) {

    /** A change that an operator can make. Each is a method of {@code IdempotencyRecords}. */
    public enum Action {
        FREE,
        HAPPENED,
        HAPPENED_WITHOUT_RESULT,
        ASK_AGAIN,
        RUN_AGAIN,
        ERASE
    }

    public CurrentCall mapRecord(UnaryOperator<IdempotencyRecord> change) {
        return new CurrentCall(details.mapRecord(change), actions, resultForm);
    }
}
