// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.idempotent.internal.protocol.store.ChildKeyUse;
import io.idempotent.internal.protocol.store.DatabaseStore;
import io.idempotent.internal.protocol.store.InPlaceClaims;
import io.idempotent.internal.protocol.store.Isolation;
import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.internal.protocol.store.RecordWatch;
import io.idempotent.internal.protocol.store.Sighting;
import io.idempotent.internal.protocol.store.TransactionGuard;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;

/** A {@link StagedStore} that also offers what only the SQL store has, such as fencing tokens and a guard. */
public final class StagedDatabase extends StagedStore implements DatabaseStore, RecordWatch {
    public final StagedGuard guard = new StagedGuard();
    public final Map<Digest, ChildKeyUse> childKeyUses = new ConcurrentHashMap<>();
    public final List<Completion> restartedRetentions = new CopyOnWriteArrayList<>();
    public final List<KeyHint> hintsOfClaims = new CopyOnWriteArrayList<>();
    public volatile Transition replyToChildKeyUse = Transition.APPLIED;

    public volatile Isolation isolation = Isolation.READ_COMMITTED;
    public volatile Isolation isolationOfConnection = Isolation.READ_COMMITTED;
    public volatile boolean blocksFirstCall;
    public volatile boolean isCompletedInSnapshot = true;

    /** The reads on a second connection. They find what {@link #inspect} finds. */
    public final List<Reservation> reads = new CopyOnWriteArrayList<>();

    /** Runs when a claim asks for its connection. */
    public volatile Runnable connecting = () -> {};

    /** Runs when a claim has got its connection. */
    public volatile Runnable connected = () -> {};

    private final ThreadLocal<Runnable> connectionListener = ThreadLocal.withInitial(() -> () -> {});
    private final AtomicLong fence = new AtomicLong();

    StagedDatabase(LongSupplier ticker, StagedTransactions transactions) {
        super(ticker, transactions);
        transactional();
    }

    @Override
    public Acquisition acquire(Reservation reservation) {
        Acquisition reply = super.acquire(reservation);
        if (reply instanceof Acquisition.Acquired acquired) {
            Hold hold = new Hold(
                    reservation.digest(),
                    reservation.fingerprint(),
                    reservation.owner(),
                    OptionalLong.of(fence.incrementAndGet()));
            return new Acquisition.Acquired(hold, acquired.tookOver());
        }
        return reply;
    }

    @Override
    public Acquisition acquire(Reservation reservation, KeyHint hint) {
        return acquire(reservation);
    }

    @Override
    public Acquisition claim(Reservation reservation, Completion presumed, KeyHint hint) {
        hintsOfClaims.add(hint);
        return claim(reservation, presumed);
    }

    @Override
    public Acquisition claim(Reservation reservation, Completion presumed) {
        connecting.run();
        connectionListener.get().run();
        connected.run();
        return super.claim(reservation, presumed);
    }

    @Override
    public TransactionGuard guard() {
        return guard;
    }

    @Override
    public RecordWatch watch() {
        return this;
    }

    @Override
    public Isolation isolationOfPool() {
        return isolation;
    }

    @Override
    public Isolation isolationOfTransaction() {
        return isolationOfConnection;
    }

    @Override
    public boolean canWriteDuringCommit() {
        return true;
    }

    @Override
    public boolean hasAsyncCommit() {
        return true;
    }

    @Override
    public Optional<ChildKeyUse> takeEarlierUse(Hold hold) {
        return Optional.ofNullable(childKeyUses.remove(hold.digest()));
    }

    @Override
    public Transition recordUse(Hold hold, ChildKeyUse use, Duration retention) {
        if (replyToChildKeyUse == Transition.APPLIED) {
            childKeyUses.put(hold.digest(), use);
        }
        return replyToChildKeyUse;
    }

    @Override
    public boolean restartRetention(Hold hold, Completion completion) {
        return restartedRetentions.add(completion);
    }

    @Override
    public <T> T reportConnections(Runnable listener, Supplier<T> call) {
        connectionListener.set(listener);
        try {
            return call.get();
        } finally {
            connectionListener.remove();
        }
    }

    @Override
    public boolean hasUncommittedRelease(Digest digest) {
        return false;
    }

    @Override
    public boolean claimWouldWait(Digest digest) {
        return false;
    }

    // The following methods serve batches, whose tests use real databases.

    @Override
    public List<Acquisition> claimAll(List<Reservation> batch, Completion presumed) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<Completer> deferCompletions() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<BooleanSupplier> setSavepoint() {
        throw new UnsupportedOperationException();
    }

    // The following methods serve calls that wait inside a transaction.

    @Override
    public Optional<Sighting> read(Reservation reservation) {
        reads.add(reservation);
        Acquisition reply = inspect(reservation.digest(), reservation.fingerprint()::equals);
        boolean isFree = reply instanceof Acquisition.InProgress free
                && free.remainingLease().isZero();
        return Optional.of(isFree ? new Sighting.Free(Optional.empty()) : new Sighting.Taken(reply));
    }

    @Override
    public Optional<InPlaceClaims> inPlaceClaims() {
        return Optional.empty();
    }

    @Override
    public Acquisition claimAfter(Owner released, Reservation reservation, Completion presumed) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isCompletedInSnapshot(Digest digest) {
        return isCompletedInSnapshot;
    }

    @Override
    public boolean blocksFirstCall() {
        return blocksFirstCall;
    }

    @Override
    public <T> T awaiting(Digest digest, Supplier<T> call) {
        return call.get();
    }
}
