// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.store;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

import io.idempotent.TransactionLostException;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;

/**
 * The store for a call without a key. It lets every call run and stores nothing. The call can therefore run as an
 * ordinary attempt, with the same context and transaction rules as a call that has a key.
 *
 * @param replaced the store that the operation uses for calls with a key; empty if the call must not touch it
 */
public record NoRecords(Optional<IdempotencyStore> replaced) implements IdempotencyStore {
    @Override
    public Acquisition acquire(Reservation reservation) {
        Hold hold =
                new Hold(reservation.digest(), reservation.fingerprint(), reservation.owner(), OptionalLong.empty());
        return new Acquisition.Acquired(hold, false, Duration.ZERO);
    }

    @Override
    public List<Renewal.Answer> renew(List<Renewal> renewals) {
        return Collections.nCopies(renewals.size(), Renewal.Answer.CONFIRMED);
    }

    @Override
    public Transition complete(Hold hold, Completion completion) {
        return Transition.APPLIED;
    }

    @Override
    public Transition release(Hold hold) {
        return Transition.APPLIED;
    }

    @Override
    public Transition doubt(Hold hold, Doubt reason, Duration askAfter) {
        return Transition.APPLIED;
    }

    @Override
    public boolean completesInTransaction() {
        return false;
    }

    /**
     * Makes the commit fail if the method has caught an SQL error that aborted the transaction. A call with a key
     * notices such an abort when it writes its record before the commit. A call without a key writes no record, and so
     * needs this check.
     */
    public Transition preventSilentRollback(String operation) {
        try {
            replaced.flatMap(TransactionGuard::of)
                    .filter(guard -> !guard.mayRestart())
                    .ifPresent(TransactionGuard::preventSilentRollback);
            return Transition.APPLIED;
        } catch (MisconfiguredStoreException secondDatasource) {
            return Transition.unavailable(secondDatasource);
        } catch (IllegalStateException aborted) {
            throw TransactionLostException.rolledBack(operation, "the database has aborted its transaction.", aborted);
        }
    }
}
