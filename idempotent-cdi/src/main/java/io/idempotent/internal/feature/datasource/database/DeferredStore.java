// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource.database;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.idempotent.StoreUnavailableException;
import io.idempotent.internal.protocol.store.LayeredStore;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;

/**
 * Delegates to the store of a {@link LazyDatabase}, and reports the store as unavailable until that database has passed
 * its startup checks. Methods that take a {@link Hold} simply delegate: a hold proves that a key was acquired, so the
 * database is already open.
 */
public final class DeferredStore implements LayeredStore {
    private final Supplier<IdempotencyStore> store;

    public DeferredStore(Supplier<IdempotencyStore> store) {
        this.store = store;
    }

    @Override
    public IdempotencyStore behind() {
        return store.get();
    }

    private Acquisition openAndAcquire(Function<IdempotencyStore, Acquisition> step) {
        IdempotencyStore open;
        try {
            open = store.get();
        } catch (StoreUnavailableException unchecked) {
            return Acquisition.unavailable(unchecked);
        }
        return step.apply(open);
    }

    @Override
    public Acquisition acquire(Reservation reservation) {
        return openAndAcquire(open -> open.acquire(reservation));
    }

    @Override
    public Acquisition inspect(Digest digest, Predicate<Fingerprint> matches) {
        return openAndAcquire(open -> open.inspect(digest, matches));
    }

    @Override
    public Acquisition claim(Reservation reservation, Completion presumed) {
        return openAndAcquire(open -> open.claim(reservation, presumed));
    }

    @Override
    public void rolledBack(Hold hold) {
        store.get().rolledBack(hold);
    }

    @Override
    public List<Renewal.Answer> renew(List<Renewal> renewals) {
        return store.get().renew(renewals);
    }

    @Override
    public void renewed(List<Renewal> confirmed) {
        store.get().renewed(confirmed);
    }

    @Override
    public Transition complete(Hold hold, Completion completion) {
        return store.get().complete(hold, completion);
    }

    @Override
    public Transition completeApart(Hold hold, Completion completion) {
        return store.get().completeApart(hold, completion);
    }

    @Override
    public Transition amend(Hold hold, Bytes outcome) {
        return store.get().amend(hold, outcome);
    }

    @Override
    public Transition amendApart(Hold hold, Bytes outcome) {
        return store.get().amendApart(hold, outcome);
    }

    @Override
    public Transition release(Hold hold) {
        return store.get().release(hold);
    }

    @Override
    public Transition revoke(Hold hold) {
        return store.get().revoke(hold);
    }

    @Override
    public Transition doubt(Hold hold, Doubt reason, Duration askAfter) {
        return store.get().doubt(hold, reason, askAfter);
    }

    @Override
    public boolean committed(Hold hold, Completion completion) {
        return store.get().committed(hold, completion);
    }

    @Override
    public boolean completesInTransaction() {
        return true;
    }
}
