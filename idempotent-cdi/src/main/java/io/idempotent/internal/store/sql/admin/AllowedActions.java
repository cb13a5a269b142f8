// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

import io.idempotent.WhenSucceeded;
import io.idempotent.internal.operator.CurrentCall.Action;
import io.idempotent.internal.protocol.operation.Operation;

/** Chooses the actions that the console offers for a row. {@link SqlRecords} checks each again when it is taken. */
final class AllowedActions {
    private AllowedActions() {}

    /**
     * Returns the actions for a row.
     *
     * @param operation the row's operation, if this node knows it
     */
    static Set<Action> of(RecordRow row, Optional<Operation> operation) {
        return switch (row.shownState()) {
            case RUNNING -> row.reconciles() ? Set.of() : Set.of(Action.FREE);
            case IN_DOUBT -> ofCallInDoubt(row, operation);
            case SUCCEEDED -> Set.of(Action.RUN_AGAIN, Action.ERASE);
            case FREE -> Set.of(Action.ERASE);
        };
    }

    private static Set<Action> ofCallInDoubt(RecordRow row, Optional<Operation> operation) {
        Set<Action> actions = EnumSet.of(Action.FREE);
        if (!row.isUnfinishedClaim()) {
            actions.add(Action.ASK_AGAIN);
        }
        operation.ifPresent(known -> {
            actions.add(Action.HAPPENED_WITHOUT_RESULT);
            if (known.definition().whenSucceeded() == WhenSucceeded.REPLAY) {
                actions.add(Action.HAPPENED);
            }
        });
        return actions;
    }
}
