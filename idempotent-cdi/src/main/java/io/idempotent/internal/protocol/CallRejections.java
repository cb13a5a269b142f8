// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.OptionalInt;

import io.idempotent.IdempotencyException;
import io.idempotent.InDoubtException;
import io.idempotent.KeyReusedException;
import io.idempotent.OperationInProgressException;
import io.idempotent.Refusal;
import io.idempotent.StoreUnavailableException;
import io.idempotent.TransactionLostException;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.store.MisconfiguredStoreException;
import io.idempotent.internal.protocol.store.StaleSnapshotException;
import io.idempotent.spi.Acquisition;

/** Creates the exceptions with which a call is rejected before its method runs. */
public final class CallRejections {
    private static final String JOINED_RECONCILIATION =
            "recovery = RECONCILE must survive a rollback, but the method joins the transaction of its caller. Give the"
                    + " method NOT_SUPPORTED, or REQUIRES_NEW if it writes to the database, too.";
    private static final String STALE_SNAPSHOT =
            "another call with this key committed after the caller's transaction had taken its snapshot (REPEATABLE READ"
                    + " or SERIALIZABLE). That transaction cannot see what the other call wrote, so it is rolled back, and"
                    + " the method did not run. Retry in a new transaction, which gets the result. To avoid this, use READ"
                    + " COMMITTED, or REQUIRES_NEW on the method.";
    private static final String STALE_SNAPSHOT_OF_LOCK =
            "another call has held this lock since the caller's transaction took its snapshot (REPEATABLE READ or"
                    + " SERIALIZABLE). The method could overwrite that call's changes, so it did not run, and the"
                    + " transaction is rolled back. Use READ COMMITTED, or REQUIRES_NEW on the method.";

    private CallRejections() {}

    /**
     * Returns the exception for a call that the store has rejected.
     *
     * @param isNested whether the call is made from within another idempotent call
     */
    static IdempotencyException of(Call call, Acquisition.Refused reply, boolean isNested) {
        String operation = call.operation().name();
        return switch (reply.why()) {
            // With acknowledgeInDoubt, this exception is mapped to a success status. Leave that status out for a nested
            // call: the exception also fails the enclosing call, whose client must not get a success.
            case IN_DOUBT ->
                new InDoubtException(
                        operation,
                        isNested ? OptionalInt.empty() : call.definition().acknowledgeInDoubt());
            case KEY_REUSED -> new KeyReusedException(operation);
            case TOKEN_EXPIRED -> expired(operation);
            default -> unavailable(call, reply.cause().orElseThrow());
        };
    }

    static OperationInProgressException inProgress(Call call, Duration remainingLease) {
        Duration asked = call.definition().retryAfter();
        return new OperationInProgressException(
                call.operation().name(), remainingLease.compareTo(asked) < 0 ? remainingLease : asked);
    }

    static IdempotencyException expired(String operation) {
        return IdempotencyException.of(
                Refusal.TOKEN_EXPIRED,
                operation,
                "its one-time token can no longer be used; the call was rejected before it ran.",
                null);
    }

    public static IdempotencyException unavailable(Call call, Throwable cause) {
        String operation = call.operation().name();
        return MisconfiguredStoreException.rejection(operation, cause)
                .orElseGet(() -> new StoreUnavailableException(
                        operation, call.definition().retryAfter(), cause));
    }

    public static IdempotencyException reconcilesInCallersTransaction(Call call) {
        return IdempotencyException.of(
                Refusal.INVALID_OPERATION, call.operation().name(), JOINED_RECONCILIATION, null);
    }

    /** A replay would skip the run that the caller has just asked for, and leave the key to a later duplicate. */
    static IdempotencyException missesRelease(Call call) {
        return IdempotencyException.of(
                Refusal.INVALID_OPERATION,
                call.operation().name(),
                "runAgain has released its key in a transaction that is still open, and that this call does not join;"
                        + " the call was rejected before it ran. Make the call after that transaction has committed,"
                        + " or call runAgain outside of it.",
                null);
    }

    static TransactionLostException claimFailed(Call call, Acquisition.Refused reply) {
        String ofSnapshot = call.definition().isLock() ? STALE_SNAPSHOT_OF_LOCK : STALE_SNAPSHOT;
        return TransactionLostException.rolledBack(
                call.operation().name(),
                StaleSnapshotException.in(reply).isPresent()
                        ? ofSnapshot
                        : "its key could not be claimed in the caller's transaction, which is rolled back. The method did not run.",
                reply.cause().orElse(null));
    }
}
