// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import io.idempotent.StoreUnavailableException;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Transition;

/**
 * Detects that a database has ended a transaction without the transaction manager: rolled it back after a deadlock or an error, or
 * committed it before DDL. Guards of the same database are equal.
 */
public interface TransactionGuard {
    /** Whether the database may go on in a new transaction, so that only the records show what has happened. */
    boolean mayRestart();

    /** If it does not: fails the commit of the calling thread's transaction, should an error abort that. */
    void preventSilentRollback();

    /**
     * Returns whether the calling thread's transaction has lost the completion that it wrote.
     *
     * @return empty if the pool gives no connection of the transaction, as some do during a commit
     * @throws IllegalStateException if the check fails; the transaction must not commit then
     */
    Optional<Boolean> hasLost(Hold hold);

    /**
     * Releases each {@link ProvisionalClaim} that has outlived its transaction.
     *
     * @param claims those of one transaction that has ended, in the order in which it made them
     * @param firstReleased gets the first one that is released now
     * @return applied or unavailable
     */
    Transition releaseProvisional(List<Hold> claims, Consumer<Hold> firstReleased);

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

    /** Empty also if the database cannot be opened, which the call's next step reports. */
    static Optional<TransactionGuard> of(Call call) {
        return of(call.operation().store());
    }

    static Optional<TransactionGuard> of(IdempotencyStore store) {
        try {
            return LayeredStore.innermost(store) instanceof Source source
                    ? Optional.of(source.guard())
                    : Optional.empty();
        } catch (StoreUnavailableException notOpen) {
            return Optional.empty();
        }
    }
}
