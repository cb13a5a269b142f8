// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import io.idempotent.internal.protocol.Transaction.End;

/** The state of the transaction in which the method last ran. */
public sealed interface TransactionState {

    record None() implements TransactionState {}

    /**
     * The transaction has not ended.
     *
     * @param hasFailedRun whether an earlier run of the method threw in this transaction, so that a commit includes the
     *     writes of that run
     */
    record Active(Transaction transaction, Scope scope, boolean hasFailedRun) implements TransactionState {}

    record Ended(End end, Scope scope) implements TransactionState {}

    /** Tells whether a transaction belongs to the idempotent call alone, or may belong to its caller. */
    enum Scope {
        /** The transaction is known to have begun for this call, and ends with the call. */
        OWN,
        /** The transaction may belong to the caller, and so may contain the caller's work. */
        SHARED
    }

    /**
     * Returns whether the transaction belongs to the call alone or may be shared with its caller. If there is no
     * transaction, the result is {@code OWN}, because no work of the caller can be rolled back.
     */
    default Scope scope() {
        return Scope.OWN;
    }

    default boolean endedAs(End end) {
        return this instanceof Ended ended && ended.end() == end;
    }

    /** Returns whether the transaction has ended and is not known to have committed. */
    default boolean seemsLost() {
        return this instanceof Ended && !endedAs(End.COMMITTED);
    }
}
