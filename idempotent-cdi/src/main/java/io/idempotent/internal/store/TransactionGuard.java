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
 * Detects that a database has ended a transaction without the transaction manager: rolled it back after a deadlock or an error, or
 * committed it before DDL. Guards of the same database are equal.
 *
 * <p>A check that fails inside the transaction throws {@link IllegalStateException}, which must fail the commit.
 */
public interface TransactionGuard {
    /** Whether the database may go on in a new transaction, so that only the records show what has happened. */
    boolean mayRestart();

    /** If it does not: fails the commit of the calling thread's transaction, should an error abort that. */
    void preventSilentRollback();

    /** Throws if an error has aborted the calling thread's transaction. Returns false if that stays unknown. */
    boolean requireNotAborted();

    /** Returns whether other threads reach the same database as the calling one. */
    boolean hasFixedRoute();

    /**
     * Returns true only if no transaction of the datasource is aborted, apart from those that end meanwhile. It asks on
     * another connection, so it enlists nothing.
     */
    boolean hasNoAbortedTransaction();

    /** What a transaction sees of a completion that it wrote. */
    enum Written {
        PRESENT,
        /** Only the claim is left. */
        PROVISIONAL,
        ABSENT,
        /** The pool gives no connection of the transaction, as some do during a commit. */
        UNREACHABLE;

        /** Classifies a row that has its owner and is completed or claimed. */
        public static Written of(Optional<Bytes> outcome) {
            return outcome.flatMap(ProvisionalClaim::timeOf).isPresent() ? PROVISIONAL : PRESENT;
        }
    }

    /** Looks for a completion in the calling thread's transaction. */
    Written find(Hold hold);

    /** Returns whether the database commits a transaction before DDL. */
    boolean commitsBeforeDdl();

    /** Returns true if the calling thread's transaction sees only the claim of one of its completions. */
    boolean hasProvisional(List<Hold> completed);

    /** Returns true only if another connection does not see the completion. */
    boolean isUncommitted(Hold hold);

    /** Returns true only if another connection sees that the record is claimed or completed. */
    boolean isCommitted(Digest digest);

    /** Returns the database's id of the calling thread's transaction, if it exposes one. */
    Optional<String> transactionId();

    /** Returns true only if the calling thread's transaction still has that id. */
    boolean isStillIn(String transactionId);

    /**
     * What happens if a claim has outlived its transaction and is still provisional.
     *
     * @param released the records to release, in this order
     */
    record Cleanup(Hold claim, List<Hold> released, Runnable warning) {}

    /**
     * Cleans up each {@link ProvisionalClaim} that has outlived its transaction.
     *
     * @param claims those of one transaction that has ended, in the order in which it made them
     * @return applied or unavailable
     */
    Transition releaseProvisional(List<Cleanup> claims);

    /** Returns a hold with a digest that no record has. */
    static Hold newMarker() {
        byte[] digest = new byte[Digest.LENGTH];
        ThreadLocalRandom.current().nextBytes(digest);
        return new Hold(new Digest(Bytes.of(digest)), Fingerprint.NONE, Owner.fresh(), OptionalLong.empty());
    }

    /**
     * Writes a marker in the calling thread's transaction, for work that has no record to show a rollback.
     *
     * @param marker with a digest that no record has
     * @return applied or unavailable
     */
    Transition mark(Hold marker);

    /** Deletes it again; not owner if the transaction has lost it. */
    Transition unmark(Hold marker);

    /** A store in the application's database. */
    interface Source {
        TransactionGuard guard();
    }

    /** Throws {@link StoreUnavailableException} if the database cannot be opened. */
    static Optional<TransactionGuard> open(IdempotencyStore store) {
        return LayeredStore.innermost(store) instanceof Source source ? Optional.of(source.guard()) : Optional.empty();
    }

    /** Empty also if the database cannot be opened, which the call's next step reports. */
    static Optional<TransactionGuard> of(IdempotencyStore store) {
        try {
            return open(store);
        } catch (StoreUnavailableException notOpen) {
            return Optional.empty();
        }
    }
}
