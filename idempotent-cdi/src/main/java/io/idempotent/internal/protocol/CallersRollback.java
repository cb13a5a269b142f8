// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import io.idempotent.TransactionLostException;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.protocol.operation.TransactionRules;
import org.jspecify.annotations.Nullable;

/**
 * Tells a caller that the library has marked its transaction for rollback. A container rolls such a transaction back
 * without an exception, so a caller that goes on would report a success for work that is lost. It must therefore get
 * neither a result, nor an exception after which it expects to commit. Such an exception becomes the cause.
 */
public final class CallersRollback {
    private CallersRollback() {}

    /** Returns whether a caller must expect this exception to mark its transaction, even without the library. */
    public static boolean isShownBy(Throwable failure, Operation operation) {
        TransactionRules rules = operation.rules();
        return rules.rollsBack(failure)
                || (operation.transaction().isTransactional() && rules.isRolledBackByContainer(failure));
    }

    public static TransactionLostException ofNotDone(String operation, @Nullable Throwable failure) {
        return new TransactionLostException(
                operation,
                "the method called markNotDone() in a transaction that may be its caller's, which is rolled back. To"
                        + " let the caller go on, give the method REQUIRES_NEW.",
                failure);
    }

    public static TransactionLostException ofBatch(String operation, Throwable failure) {
        return new TransactionLostException(
                operation,
                "an item failed the batch in its caller's transaction, which is rolled back. To get the item's exception"
                        + " itself, list it in rollbackOn. To let the caller go on, give the operation REQUIRES_NEW.",
                failure);
    }

    static TransactionLostException ofFallback(String operation) {
        return new TransactionLostException(
                operation,
                "an interceptor returned a result in the place of the method, whose unfinished writes roll back with its"
                        + " caller's transaction. To let the caller go on, give the method REQUIRES_NEW.",
                null);
    }

    static TransactionLostException ofUnrecordedFailure(String operation, Throwable failure, Throwable unrecorded) {
        TransactionLostException lost = TransactionLostException.rolledBack(
                operation,
                "its failure could not be recorded in the caller's transaction, which is rolled back.",
                failure);
        lost.addSuppressed(unrecorded);
        return lost;
    }
}
