// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.state;

import io.idempotent.internal.state.Transaction.End;

/** The transaction in which the method last ran. */
public sealed interface TransactionState {

    record None() implements TransactionState {}

    /**
     * It has not ended.
     *
     * @param hasFailedRun whether an earlier run of the method threw in it, so that a commit includes its writes
     */
    record Active(Transaction transaction, Scope scope, boolean hasFailedRun) implements TransactionState {}

    record Ended(End end, Scope scope) implements TransactionState {}

    /** Who ends a transaction. */
    enum Scope {
        /** It is known to have begun for this call, and to end with it. */
        OWN,
        /** It may be the caller's. */
        SHARED
    }

    /** Without a transaction there is nothing that a caller could lose. */
    default Scope scope() {
        return Scope.OWN;
    }

    default boolean endedAs(End end) {
        return this instanceof Ended ended && ended.end() == end;
    }

    /** Whether it has ended, and is not known to have committed. */
    default boolean seemsLost() {
        return this instanceof Ended && !endedAs(End.COMMITTED);
    }
}
