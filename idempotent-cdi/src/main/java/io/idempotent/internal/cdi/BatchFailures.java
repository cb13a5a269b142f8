// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.util.Set;

import io.idempotent.CallResult.Status;
import io.idempotent.IdempotencyException;
import io.idempotent.OperationInProgressException;
import io.idempotent.Refusal;
import io.idempotent.StoreUnavailableException;
import io.idempotent.TransactionLostException;
import io.idempotent.internal.call.BatchDriver;
import io.idempotent.internal.call.BatchDriver.Phase;
import io.idempotent.internal.operation.Operation;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.sql.RedactedSqlError;
import io.idempotent.internal.sql.SqlFailures;
import io.idempotent.spi.Acquisition;

/**
 * Tells the failure of an item from one that ends its batch, which each method throws. A consumer gives up on a failed item, so an
 * outage must not count as one.
 */
record BatchFailures(Operation operation) {
    private static final Set<Refusal> OF_NO_ITEM =
            Set.of(Refusal.UNAVAILABLE, Refusal.INVALID_OPERATION, Refusal.LEASE_LOST);

    private static final String TIMED_OUT =
            "the transaction timed out while an item of runEach() was running, so that item has failed. Some pools"
                    + " commit what is written after a timeout: check its data before you retry it, and raise the"
                    + " transaction timeout";

    /** Warns, and returns the item's failure. A timeout may close the connection, which then proves no outage. */
    IdempotencyException ofTimedOutItem(BatchDriver batch, Exception failure) throws Exception {
        operation.warnings().each(Message.ITEM_TIMED_OUT, TIMED_OUT);
        requireNoInterrupt(failure);
        if (batch.isStoreUnavailable()) {
            throw unavailable(failure);
        }
        return new TransactionLostException(operation.name(), TIMED_OUT + ".", failure);
    }

    /** Returns if the items of a failed batch may run again. */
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
        // Any other SQL error is the database's reply to the commit.
        return batch.inspectRecord()
                .map(record -> record instanceof Acquisition.Succeeded || record.isUnavailable())
                .orElseGet(() -> !batch.seemsRolledBack()
                        && RedactedSqlError.databaseErrors(failure).isEmpty());
    }

    Status statusOfOnlyItem(BatchDriver batch, Exception failure) throws Exception {
        requireRepeatable(batch, failure);
        requireItemsFault(failure);
        if (batch.phase() == Phase.CLAIMING) {
            if (SqlFailures.isLockConflict(failure)) {
                return Status.IN_PROGRESS;
            }
            if (batch.failedItem().isEmpty()) {
                throw unavailable(failure);
            }
            return failure instanceof OperationInProgressException ? Status.IN_PROGRESS : Status.FAILED;
        }
        // The callback may have hidden the cause.
        if (batch.phase() == Phase.RUNNING && batch.isStoreUnavailable()) {
            throw unavailable(failure);
        }
        return Status.FAILED;
    }

    /** Returns unless the exception itself shows that no item is to blame. */
    void requireItemsFault(Exception failure) throws Exception {
        requireNoInterrupt(failure);
        for (Throwable cause : Problem.causes(failure).toList()) {
            if (cause instanceof IdempotencyException rejection
                    && OF_NO_ITEM.contains(rejection.refusal())
                    && !isLostClaim(rejection)) {
                throw rejection;
            }
        }
        if (SqlFailures.isOutage(failure)) {
            throw unavailable(failure);
        }
    }

    /** A claim has no lease. Only a rollback inside the callback loses it, as after a deadlock that the callback has caught. */
    private boolean isLostClaim(IdempotencyException rejection) {
        return rejection.refusal() == Refusal.LEASE_LOST
                && operation.recordsInTransaction()
                && rejection.operation().equals(operation.name());
    }

    private static void requireNoInterrupt(Exception failure) throws Exception {
        if (Thread.currentThread().isInterrupted()
                || Problem.causes(failure).anyMatch(InterruptedException.class::isInstance)) {
            throw failure;
        }
    }

    private StoreUnavailableException unavailable(Exception cause) {
        return new StoreUnavailableException(
                operation.name(), operation.definition().retryAfter(), cause);
    }
}
