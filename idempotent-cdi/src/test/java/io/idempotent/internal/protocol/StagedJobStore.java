// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

import io.idempotent.internal.protocol.store.JobStore;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Transition;

/** A {@link StagedStore} that writes in the caller's transaction, and has the records of jobs. */
final class StagedJobStore extends StagedStore implements JobStore {

    StagedJobStore(LongSupplier ticker, StagedTransactions transactions) {
        super(ticker, transactions);
        transactional();
    }

    @Override
    public Optional<LastRun> lastRun(Digest digest) {
        return memory.lastRun(digest);
    }

    @Override
    public boolean expire(Hold hold) {
        return memory.expire(hold);
    }

    @Override
    public Transition expireIf(Digest digest, Predicate<LastRun> isOver, boolean inCallersTransaction) {
        return memory.expireIf(digest, isOver, inCallersTransaction);
    }
}
