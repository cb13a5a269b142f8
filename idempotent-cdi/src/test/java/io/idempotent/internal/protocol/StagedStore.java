// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

import io.idempotent.internal.store.memory.MemoryStore;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;

/** A store in memory that notes what it is asked and replies differently if a test asks for it. */
public class StagedStore implements IdempotencyStore {
    private static final Duration LOCKED = Duration.ofDays(1);

    public final List<Reservation> reservations = new CopyOnWriteArrayList<>();
    public final List<List<Renewal>> renewals = new CopyOnWriteArrayList<>();
    public final List<Completion> completions = new CopyOnWriteArrayList<>();
    public final List<Completion> announced = new CopyOnWriteArrayList<>();
    public final List<Bytes> amendments = new CopyOnWriteArrayList<>();
    final List<Hold> lost = new CopyOnWriteArrayList<>();
    private final Map<Owner, Completion> claims = new ConcurrentHashMap<>();
    private volatile Hold lastAmended;
    private volatile Runnable told = () -> {};

    /** Holds the arguments with which an attempt was put in doubt. */
    record Doubted(Doubt reason, Duration askAfter) {}

    final List<Doubted> doubts = new CopyOnWriteArrayList<>();
    public final List<Hold> releases = new CopyOnWriteArrayList<>();
    final MemoryStore memory;
    private final StagedTransactions transactions;
    private volatile boolean transactional;
    private volatile UnaryOperator<Acquisition> acquiring = UnaryOperator.identity();
    private volatile UnaryOperator<List<Renewal.Answer>> renewing = UnaryOperator.identity();
    private volatile Optional<Transition> completing = Optional.empty();
    private volatile Optional<Transition> releasing = Optional.empty();
    private volatile Optional<Transition> amending = Optional.empty();
    private final AtomicReference<Runnable> beforeAmendment = new AtomicReference<>(() -> {});

    public StagedStore(LongSupplier ticker, StagedTransactions transactions) {
        this.memory = new MemoryStore(ticker);
        this.transactions = transactions;
    }

    /** From now on it behaves as a store that has its authoritative records in the application's database. */
    public StagedStore transactional() {
        transactional = true;
        return this;
    }

    public void onAcquire(UnaryOperator<Acquisition> change) {
        acquiring = change;
    }

    public void onRenew(UnaryOperator<List<Renewal.Answer>> change) {
        renewing = change;
    }

    /** Sets the action that runs when the store is notified of renewed leases, at which a real store updates Redis. */
    public void onRenewed(Runnable step) {
        told = step;
    }

    @Override
    public void renewed(List<Renewal> confirmed) {
        told.run();
    }

    @Override
    public Acquisition inspect(Digest digest, Predicate<Fingerprint> matches) {
        return memory.inspect(digest, matches);
    }

    public void onComplete(Transition answer) {
        completing = Optional.of(answer);
    }

    public void onRelease(Transition answer) {
        releasing = Optional.of(answer);
    }

    public void onAmend(Transition reply) {
        amending = Optional.of(reply);
    }

    /** Runs the step once, while the next amendment is on its way to the store. */
    public void beforeNextAmendment(Runnable step) {
        beforeAmendment.set(step);
    }

    /** Lets completions, releases and amendments succeed again. */
    public void recover() {
        completing = Optional.empty();
        releasing = Optional.empty();
        amending = Optional.empty();
    }

    @Override
    public Acquisition acquire(Reservation reservation) {
        reservations.add(reservation);
        return acquiring.apply(memory.acquire(reservation));
    }

    /** The claim belongs to the current transaction: a commit completes the record, and a rollback releases it. */
    @Override
    public Acquisition claim(Reservation reservation, Completion presumed) {
        Acquisition answer = acquiring.apply(memory.acquire(reservation));
        if (answer instanceof Acquisition.Acquired acquired) {
            Hold hold = acquired.hold();
            claims.put(hold.owner(), presumed);
            memory.renew(List.of(new Renewal(hold, LOCKED)));
            StagedTransaction transaction = transactions.staged();
            transaction.does(() -> memory.complete(hold, claims.get(hold.owner())));
            transaction.onEnd(end -> memory.release(hold));
        }
        return answer;
    }

    @Override
    public void rolledBack(Hold hold) {
        lost.add(hold);
    }

    @Override
    public List<Renewal.Answer> renew(List<Renewal> asked) {
        renewals.add(List.copyOf(asked));
        return renewing.apply(memory.renew(asked));
    }

    @Override
    public Transition complete(Hold hold, Completion completion) {
        completions.add(completion);
        if (completing.isPresent()) {
            return completing.get();
        }
        if (!transactional) {
            return memory.complete(hold, completion);
        }
        return inTransaction(hold, completion);
    }

    /**
     * Imitates a database: the completion locks the record at once, and takes effect at the commit. An expired record
     * is acquired again first, because a database row outlives its lease.
     */
    private Transition inTransaction(Hold hold, Completion completion) {
        if (claims.replace(hold.owner(), completion) != null) {
            return Transition.APPLIED;
        }
        reservations.stream()
                .filter(reservation -> reservation.owner().equals(hold.owner()) && !releases.contains(hold))
                .forEach(memory::acquire);
        if (memory.renew(List.of(new Renewal(hold, LOCKED))).contains(Renewal.Answer.LOST)) {
            boolean doneBefore = memory.release(hold) == Transition.ALREADY_COMPLETED;
            return doneBefore ? Transition.APPLIED : Transition.NOT_OWNER;
        }
        transactions.staged().does(() -> memory.complete(hold, completion));
        return Transition.APPLIED;
    }

    @Override
    public Transition completeApart(Hold hold, Completion completion) {
        completions.add(completion);
        return completing.orElseGet(() -> memory.complete(hold, completion));
    }

    @Override
    public Transition amend(Hold hold, Bytes outcome) {
        transactions.staged().does(() -> memory.amendApart(hold, outcome));
        return amending.orElse(Transition.APPLIED);
    }

    @Override
    public Transition amendApart(Hold hold, Bytes outcome) {
        lastAmended = hold;
        beforeAmendment.getAndSet(() -> {}).run();
        amendments.add(outcome);
        return amending.orElseGet(() -> memory.amendApart(hold, outcome));
    }

    /** Replaces the outcome of the record that was last amended, even while the store is unavailable. */
    void overwrite(Bytes outcome) {
        memory.amendApart(lastAmended, outcome);
    }

    @Override
    public Transition release(Hold hold) {
        releases.add(hold);
        return releasing.orElseGet(() -> memory.release(hold));
    }

    @Override
    public Transition doubt(Hold hold, Doubt reason, Duration askAfter) {
        doubts.add(new Doubted(reason, askAfter));
        return releasing.orElseGet(() -> memory.doubt(hold, reason, askAfter));
    }

    @Override
    public boolean committed(Hold hold, Completion completion) {
        return announced.add(completion);
    }

    @Override
    public boolean completesInTransaction() {
        return transactional;
    }
}
