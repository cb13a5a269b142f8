// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.store;

import java.util.List;
import java.util.Optional;

import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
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
     * Returns whether transactions are probably XA branches, which the database neither commits early nor restarts. A
     * {@code void} call may then claim its key with a success. If the transaction turns out to be no such branch, the
     * store inserts a {@link ProvisionalClaim} instead.
     */
    boolean expectsXaBranches();

    /**
     * Returns true only if the calling thread's transaction has claimed this record on a connection that was found to
     * be in an XA branch. Such a record needs no check for a silent rollback. This method sends no statement.
     */
    boolean isInXaBranch(Hold hold);

    /** Asks the connection of the calling thread's transaction whether it is in such a branch, if those are expected. */
    boolean isInXaBranch();

    /**
     * Makes the commit of the calling thread's transaction fail if an SQL error aborts that transaction. Otherwise the
     * commit would roll back without an exception. Use this method for databases for which {@link #mayRestart} is
     * false.
     */
    void preventSilentRollback();

    /**
     * Throws if an SQL error has aborted the calling thread's transaction. Returns true if the transaction is known to
     * be intact, and false if its state cannot be determined.
     */
    boolean requireNotAborted();

    /**
     * Returns whether the datasource connects to the same database on every thread. Only then can a background thread,
     * with its own connection, check the state of the calling thread's transaction.
     */
    boolean hasFixedRoute();

    /**
     * Returns true only if none of the datasource's transactions is in the aborted state. A transaction that ends
     * during the check may be missed. The check uses a separate connection, so it enlists nothing in the caller's
     * transaction.
     */
    boolean hasNoAbortedTransaction();

    /**
     * The result of checking whether the outcome that a transaction wrote to a record is still there. If it is not, the
     * database has rolled it back.
     */
    enum Written {
        PRESENT,
        /**
         * The written outcome was rolled back. The record again holds the placeholder for a running method
         * ({@link ProvisionalClaim}).
         */
        PROVISIONAL,
        ABSENT,
        /**
         * The check could not run, because the pool provides no connection in the transaction. Some pools provide none
         * during a commit.
         */
        UNREACHABLE;

        /**
         * Returns {@link #PROVISIONAL} if a row still holds the placeholder for a running method
         * ({@link ProvisionalClaim}), and {@link #PRESENT} otherwise. The caller must have checked that the row belongs
         * to the expected attempt, and is completed or claimed.
         */
        public static Written of(Optional<Bytes> outcome) {
            return outcome.flatMap(ProvisionalClaim::timeOf).isPresent() ? PROVISIONAL : PRESENT;
        }
    }

    /**
     * Checks whether the outcome that the calling thread's transaction wrote to the given record is still there, or has
     * been rolled back.
     */
    Written find(Hold hold);

    /** Returns whether the database commits a transaction before DDL. */
    boolean commitsBeforeDdl();

    /**
     * Returns true if a rollback has erased the outcome of any of these records, and left only the placeholder for a
     * running method ({@link ProvisionalClaim}). The records are read in the calling thread's transaction.
     */
    boolean hasProvisional(List<Hold> completed);

    /**
     * Returns true only if the outcome that was written to this record is not committed yet, which means that another
     * connection does not see it.
     */
    boolean isUncommitted(Hold hold);

    /**
     * Returns true only if the record with this digest is committed, as a claim or with its outcome, which means that
     * another connection sees it.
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
     * Describes how to clean up after a call that never recorded its outcome, but whose claim the database committed
     * early, for example before a DDL statement.
     *
     * @param claim identifies the call's record, which is cleaned up only if it still has no outcome from the call
     * @param released the records to release, in this order
     * @param warning logs a warning about the early commit
     */
    record Cleanup(Hold claim, List<Hold> released, Runnable warning) {}

    /**
     * Cleans up after a transaction that has ended. For each claim whose record still holds the placeholder for a
     * running method ({@link ProvisionalClaim}), it releases the records that the {@link Cleanup} lists. It also warns
     * of the early commit.
     *
     * @param claims the claims of one transaction that has ended, in the order in which it made them
     * @return {@code APPLIED}, or a reply that the database is unavailable
     */
    Transition releaseProvisional(List<Cleanup> claims);

    /**
     * Inserts a temporary row, a <em>marker</em>, in the calling thread's transaction, so that {@link #unmark} can later
     * detect a rollback by the row's absence. This is needed if the transaction writes no record whose loss would show
     * the rollback. A marker lies apart from the records, so it neither waits for their locks nor blocks them.
     *
     * @param marker a fresh id
     * @return {@code APPLIED}, or a reply that the database is unavailable
     */
    Transition mark(Owner marker);

    /** Deletes a marker. Returns {@code NOT_OWNER} if it is missing, which means that the database has rolled back. */
    Transition unmark(Owner marker);

    /** Returns whether the transaction manager can report a commit that the database has not made. */
    boolean mayLoseCommits();

    /** Returns {@code APPLIED} only if the attempt's outcome is committed. Call it after the transaction has ended. */
    Transition confirmRecord(Hold hold);

    /**
     * Returns {@code APPLIED} only if the temporary row of {@link #mark} is committed, and deletes that row. Call it
     * after the transaction has ended.
     */
    Transition confirmMarker(Owner marker);

    /**
     * Returns the {@link TransactionGuard} for the store's database, or empty if the store has no database or the
     * database cannot be opened. A failure to open it is not reported here, because the call's next use of the store
     * reports it.
     */
    static Optional<TransactionGuard> of(IdempotencyStore store) {
        return DatabaseStore.ifOpen(store).map(DatabaseStore::guard);
    }

    /** Returns whether the store's datasource leads different threads to different databases. */
    static boolean routesByThread(IdempotencyStore store) {
        return of(store).filter(guard -> !guard.hasFixedRoute()).isPresent();
    }
}
