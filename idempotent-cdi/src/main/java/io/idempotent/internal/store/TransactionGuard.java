// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;

import io.idempotent.StoreUnavailableException;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Transition;

/**
 * Detects that a database has ended a transaction without the transaction manager's knowledge. A database may roll back
 * after a deadlock or an error, or commit before DDL. Two guards are equal if they check the same database.
 *
 * <p>A check that fails inside the transaction throws {@link IllegalStateException}, which must fail the commit.
 */
public interface TransactionGuard {
    /**
     * Returns whether the database may silently continue in a new transaction after it has rolled one back. In that
     * case only a missing record reveals the rollback.
     */
    boolean mayRestart();

    /**
     * Makes the commit of the calling thread's transaction fail if an SQL error aborts that transaction. Use this
     * method if {@link #mayRestart} is false.
     */
    void preventSilentRollback();

    /**
     * Throws if an SQL error has aborted the calling thread's transaction. Returns true if the transaction is known to
     * be intact, and false if its state cannot be determined.
     */
    boolean requireNotAborted();

    /** Returns whether other threads reach the same database as the calling one. */
    boolean hasFixedRoute();

    /**
     * Returns true only if none of the datasource's transactions is in the aborted state. A transaction that ends
     * during the check may be missed. The check uses a separate connection, so it enlists nothing in the caller's
     * transaction.
     */
    boolean hasNoAbortedTransaction();

    /** The result of checking whether a transaction still sees the completion that it wrote to a record. */
    enum Written {
        PRESENT,
        /** The completion is lost, and the record holds only its {@link ProvisionalClaim}. */
        PROVISIONAL,
        ABSENT,
        /**
         * The check could not run, because the pool provides no connection in the transaction. Some pools provide none
         * during a commit.
         */
        UNREACHABLE;

        /**
         * Returns {@link #PROVISIONAL} if a row's outcome is a {@link ProvisionalClaim}, and {@link #PRESENT}
         * otherwise. The row must belong to the expected owner, and be completed or claimed.
         */
        public static Written of(Optional<Bytes> outcome) {
            return outcome.flatMap(ProvisionalClaim::timeOf).isPresent() ? PROVISIONAL : PRESENT;
        }
    }

    /** Checks whether the calling thread's transaction still sees the completion that it wrote for a hold. */
    Written find(Hold hold);

    /** Returns whether the database commits a transaction before DDL. */
    boolean commitsBeforeDdl();

    /**
     * Returns true if any of these records has lost its completion, so that the calling thread's transaction sees only
     * its {@link ProvisionalClaim}.
     */
    boolean hasProvisional(List<Hold> completed);

    /**
     * Returns true only if the hold's completion is not committed yet, which means that another connection does not see
     * it.
     */
    boolean isUncommitted(Hold hold);

    /**
     * Returns true only if the record's claim or completion is committed, which means that another connection sees it.
     */
    boolean isCommitted(Digest digest);

    /** Returns the database's id of the calling thread's transaction, if it exposes one. */
    Optional<String> transactionId();

    /**
     * Returns true only if the calling thread's transaction still has the id that {@link #transactionId} returned
     * earlier.
     */
    boolean isStillIn(String transactionId);

    /**
     * Describes what to do if the database has committed a claim early, and the claim is still provisional after its
     * transaction has ended.
     *
     * @param claim the claim to check
     * @param released the records to release, in this order
     * @param warning logs a warning about the early commit
     */
    record Cleanup(Hold claim, List<Hold> released, Runnable warning) {}

    /**
     * Finds the records that still hold a {@link ProvisionalClaim} after their transaction has ended, and runs their
     * cleanups.
     *
     * @param claims the claims of one transaction that has ended, in the order in which it made them
     * @return {@code APPLIED}, or a reply that the database is unavailable
     */
    Transition releaseProvisional(List<Cleanup> claims);

    /** Creates a marker for {@link #mark}: a hold with a random digest, which no record has. */
    static Hold newMarker() {
        byte[] digest = new byte[Digest.LENGTH];
        ThreadLocalRandom.current().nextBytes(digest);
        return new Hold(new Digest(Bytes.of(digest)), Fingerprint.NONE, Owner.fresh(), OptionalLong.empty());
    }

    /**
     * Inserts a marker row in the calling thread's transaction. If the work in that transaction writes no record, a
     * missing marker is the only sign that the database has rolled back.
     *
     * @param marker a hold whose digest no record has
     * @return {@code APPLIED}, or a reply that the database is unavailable
     */
    Transition mark(Hold marker);

    /**
     * Deletes the marker row that {@link #mark} inserted. Returns {@code NOT_OWNER} if the row is missing, which means
     * that the database has rolled back.
     */
    Transition unmark(Hold marker);

    /** A store that has its records in the application's database, and provides the guard for that database. */
    interface Source {
        TransactionGuard guard();
    }

    /**
     * Returns the guard of the store's database, or empty if the store has no database. Throws
     * {@link StoreUnavailableException} if the database cannot be opened.
     */
    static Optional<TransactionGuard> open(IdempotencyStore store) {
        return LayeredStore.innermost(store) instanceof Source source ? Optional.of(source.guard()) : Optional.empty();
    }

    /**
     * Returns the guard of the store's database, or empty if the store has no database or the database cannot be
     * opened. The call's next use of the store reports that failure.
     */
    static Optional<TransactionGuard> of(IdempotencyStore store) {
        try {
            return open(store);
        } catch (StoreUnavailableException notOpen) {
            return Optional.empty();
        }
    }
}
