// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.batch;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.idempotent.CallResult.Status;
import io.idempotent.IdempotencyException;
import io.idempotent.OperationInProgressException;
import io.idempotent.Refusal;
import io.idempotent.StoreUnavailableException;
import io.idempotent.TransactionLostException;
import io.idempotent.internal.feature.batch.BatchDriver.Phase;
import io.idempotent.internal.protocol.JoinedFailure;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.protocol.store.CustomStore;
import io.idempotent.internal.protocol.store.TooManyKeysException;
import io.idempotent.internal.store.sql.RedactedSqlError;
import io.idempotent.internal.store.sql.SqlFailures;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.spi.Acquisition;

/**
 * Distinguishes the failure of one item from a failure that ends the whole batch, such as an outage of the store. The
 * methods throw for the second kind. An outage must not be reported as a failed item, because a message consumer would
 * give up on that item's message. An instance serves one batch, on one thread.
 */
final class BatchFailures {
    private static final Set<Refusal> OF_NO_ITEM =
            Set.of(Refusal.UNAVAILABLE, Refusal.INVALID_OPERATION, Refusal.LEASE_LOST);

    private static final String TIMED_OUT =
            "the transaction timed out while an item of runEach() was running, so that item has failed. Some pools"
                    + " commit what is written after a timeout: check its data before you retry it, and raise the"
                    + " transaction timeout";

    private final Operation operation;

    BatchFailures(Operation operation) {
        this.operation = operation;
    }

    /**
     * Logs a warning, and returns the exception to report for an item whose transaction timed out. If the store is
     * down, this method throws instead. It queries the store to find that out, because the item's exception does not
     * show it: a timeout can close the connection, which looks the same as an outage.
     */
    IdempotencyException ofTimedOutItem(BatchDriver batch, Exception failure) throws Exception {
        operation.warnings().each(Message.ITEM_TIMED_OUT, TIMED_OUT);
        requireNoInterrupt(failure);
        if (batch.isStoreUnavailable()) {
            throw unavailable(failure);
        }
        return new TransactionLostException(operation.name(), TIMED_OUT + ".", failure);
    }

    /** Throws unless the items of a failed batch may safely run again. */
    void requireRepeatable(BatchDriver batch, Exception failure) throws Exception {
        requireNoInterrupt(failure);
        if (batch.phase() == Phase.COMMITTING && mayHaveCommitted(batch, failure)) {
            throw new TransactionLostException(
                    operation.name(), "the commit of a batch reported a failure, but may have succeeded.", failure);
        }
    }

    private static boolean mayHaveCommitted(BatchDriver batch, Exception failure) {
        if (SqlFailures.isOutage(failure)) {
            return true;
        }
        // An SQL error that is not an outage is the database's reply to the commit, and shows that the commit failed.
        return batch.inspectRecord()
                .map(record -> record instanceof Acquisition.Succeeded || record.isUnavailable())
                .orElseGet(() -> !batch.seemsRolledBack()
                        && RedactedSqlError.databaseErrors(failure).isEmpty());
    }

    Status statusOfOnlyItem(BatchDriver batch, Exception failure) throws Exception {
        requireRepeatable(batch, failure);
        throwIfNoItemIsAtFault(failure);
        if (batch.phase() == Phase.CLAIMING) {
            if (SqlFailures.isLockConflict(failure)) {
                return Status.IN_PROGRESS;
            }
            if (batch.failedItem().isEmpty()) {
                throw unavailable(failure);
            }
            return failure instanceof OperationInProgressException ? Status.IN_PROGRESS : Status.FAILED;
        }
        // The item's code may have caught an outage of the store and thrown its own exception, so check whether the
        // store is available.
        if (batch.phase() == Phase.RUNNING && batch.isStoreUnavailable()) {
            throw unavailable(failure);
        }
        return isCausedByOthers(failure) ? Status.IN_PROGRESS : Status.FAILED;
    }

    /**
     * Returns whether the other items can go on sharing a transaction after this failure of one item. After a conflict or
     * a possible outage they would meet the same trouble. The exceptions of a custom store do not show their cause.
     */
    boolean concernsOnlyItsItem(Exception failure) {
        return !(operation.store() instanceof CustomStore)
                && !isCausedByOthers(failure)
                && !isInconclusive(failure)
                && !SqlFailures.isOutage(failure)
                && rejectionsOfNoItem(failure).findAny().isEmpty();
    }

    /**
     * Returns whether an item has failed because of other calls or transactions, so that it must be delivered again: a
     * nested call has found its key taken or has lost the transaction in its store, or the database has chosen the item
     * as the loser of a conflict.
     */
    private boolean isCausedByOthers(Exception failure) {
        return SqlFailures.isLockConflict(failure)
                || Problem.causes(failure)
                        .anyMatch(cause -> cause instanceof OperationInProgressException || isLostByNestedCall(cause));
    }

    /** Without a cause, the exception reports what the item itself has done, for example with {@code setRollbackOnly}. */
    private boolean isLostByNestedCall(Throwable failure) {
        return failure instanceof TransactionLostException lost
                && isRolledBack(lost)
                && !lost.operation().equals(operation.name())
                && lost.getCause() != null
                && !SqlFailures.followsEarlierError(lost);
    }

    /**
     * Returns whether one failure does not show that the item is to blame. Its connection may have broken, or the database
     * may have rolled the transaction back, for example after a deadlock that the item has caught.
     */
    boolean isInconclusive(Exception failure) {
        return !isCausedByOthers(failure)
                && !SqlFailures.isOutage(failure)
                && (SqlFailures.mayBeLostConnection(failure)
                        || Problem.causes(failure).anyMatch(this::isUndone));
    }

    private boolean isUndone(Throwable failure) {
        return failure instanceof IdempotencyException rejection && (isLostClaim(rejection) || isRolledBack(rejection));
    }

    /** An item that has caught the exception of a nested call is itself to blame for the rejected commit. */
    private static boolean isRolledBack(IdempotencyException rejection) {
        return rejection instanceof TransactionLostException
                && rejection.refusal() == Refusal.UNAVAILABLE
                && !JoinedFailure.isRejectedCommit(rejection);
    }

    /** Throws if the exception shows that no item is to blame, for example after an outage or an interrupt. */
    void throwIfNoItemIsAtFault(Exception failure) throws Exception {
        requireNoInterrupt(failure);
        Optional<IdempotencyException> rejection = rejectionsOfNoItem(failure).findFirst();
        if (rejection.isPresent()) {
            throw rejection.get();
        }
        if (SqlFailures.isOutage(failure) || isConflict(failure)) {
            throw unavailable(failure);
        }
    }

    private Stream<IdempotencyException> rejectionsOfNoItem(Exception failure) {
        return Problem.causes(failure)
                .filter(IdempotencyException.class::isInstance)
                .map(IdempotencyException.class::cast)
                .filter(rejection -> OF_NO_ITEM.contains(rejection.refusal())
                        && !(rejection instanceof TransactionLostException)
                        && !isLostClaim(rejection));
    }

    /** Returns whether the database has had no room for the keys of the items, or for those of their nested calls. */
    static boolean hasTooManyKeys(Exception failure) {
        return Problem.causes(failure).anyMatch(TooManyKeysException.class::isInstance);
    }

    /** Returns whether a custom store's database has aborted the transaction in favor of another one. */
    boolean isConflict(Exception failure) {
        return operation.store() instanceof CustomStore store
                && Problem.causes(failure).anyMatch(store::abortedByConflict);
    }

    /**
     * Returns whether an item has run and is rolled back, and the store responds, as it would after a failover. Returns
     * false if a nested operation has met the outage, because the rollback does not release a key that it has reserved.
     */
    boolean mayBeFailover(BatchDriver batch, Exception failure) {
        return !isInterrupt(failure)
                && rejectionsOfNoItem(failure)
                        .map(IdempotencyException::operation)
                        .allMatch(operation.name()::equals)
                && switch (batch.phase()) {
                    case CLAIMING -> false;
                    case RUNNING -> !batch.isStoreUnavailable();
                    // Only a record can show that a failed commit has had no effect.
                    case COMMITTING ->
                        batch.inspectRecord()
                                .filter(Acquisition.InProgress.class::isInstance)
                                .isPresent();
                };
    }

    /**
     * Returns whether a {@code LEASE_LOST} rejection is the fault of the item itself. An item claims its key in the
     * transaction, and has no lease that could expire. So it can lose the key only through a rollback while its code
     * runs, for example after a deadlock that this code has caught.
     */
    private boolean isLostClaim(IdempotencyException rejection) {
        return rejection.refusal() == Refusal.LEASE_LOST
                && operation.recordsInTransaction()
                && rejection.operation().equals(operation.name());
    }

    private static void requireNoInterrupt(Exception failure) throws Exception {
        if (isInterrupt(failure)) {
            throw failure;
        }
    }

    private static boolean isInterrupt(Exception failure) {
        return Thread.currentThread().isInterrupted()
                || Problem.causes(failure).anyMatch(InterruptedException.class::isInstance);
    }

    private StoreUnavailableException unavailable(Exception cause) {
        return new StoreUnavailableException(
                operation.name(), operation.definition().retryAfter(), cause);
    }
}
