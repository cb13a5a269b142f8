// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.attempt;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

import io.idempotent.internal.background.DaemonThreads;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.Warnings;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Renewal;

/**
 * Renews the leases of the attempts that run in this process, in one request for all that are due at a store.
 *
 * <p>The clock never waits for a store: each request has a thread of its own, and one that is silent for a tenth of a lease
 * is followed by another, which takes another connection. So a store, a connection or a pool that hangs ends no lease but
 * those that it alone can renew. Thread-safe.
 */
public final class Renewals implements AutoCloseable {
    /** Short against a third of the shortest lease that is allowed. */
    private static final Duration PERIOD = Duration.ofMillis(200);

    /** How many leases a request renews at most. A store that takes fewer splits it. */
    private static final int BATCH = 1000;

    private final Set<Attempt> running = ConcurrentHashMap.newKeySet();

    /** For each store that is being asked: whether its request is over, or has been silent for too long. */
    private final IdentityHashMap<IdempotencyStore, BooleanSupplier> underWay = new IdentityHashMap<>();

    private final Map<Renewal.Answer, LongAdder> counts = new EnumMap<>(Renewal.Answer.class);
    private final List<Runnable> afterRound = new CopyOnWriteArrayList<>();
    private final LongSupplier ticker;
    private final Executor threads;
    private final List<ExecutorService> owned;

    /** Takes the clock of leases and what runs the requests. */
    public Renewals(LongSupplier ticker, Executor threads) {
        this(ticker, threads, List.of());
    }

    private Renewals(LongSupplier ticker, Executor threads, List<ExecutorService> owned) {
        this.ticker = ticker;
        this.threads = threads;
        this.owned = owned;
        for (Renewal.Answer reply : Renewal.Answer.values()) {
            counts.put(reply, new LongAdder());
        }
    }

    /**
     * Renews from now on, on threads of its own.
     *
     * @param ticker the clock of leases
     * @param made makes the threads
     * @return the renewals, to be closed with the application
     */
    @SuppressWarnings("FutureReturnValueIgnored") // a round survives every failure
    public static Renewals started(LongSupplier ticker, DaemonThreads made) {
        ScheduledExecutorService clock = new ScheduledThreadPoolExecutor(1, made);
        ExecutorService requests = made.unbounded();
        Renewals renewals = new Renewals(ticker, requests, List.of(clock, requests));
        clock.scheduleWithFixedDelay(
                renewals::surviveOneRound, PERIOD.toMillis(), PERIOD.toMillis(), TimeUnit.MILLISECONDS);
        return renewals;
    }

    /** How many renewals the stores have replied like this so far. */
    public long count(Renewal.Answer reply) {
        return counter(reply).sum();
    }

    private LongAdder counter(Renewal.Answer reply) {
        return Objects.requireNonNull(counts.get(reply));
    }

    LongSupplier ticker() {
        return ticker;
    }

    /** Adds a task for the clock's thread, which must not wait. */
    public void afterEachRound(Runnable task) {
        afterRound.add(task);
    }

    public void add(Attempt attempt) {
        running.add(attempt);
    }

    void remove(Attempt attempt) {
        running.remove(attempt);
    }

    /** An executor never repeats a task that threw once. */
    private void surviveOneRound() {
        try {
            renewWhatIsDue();
        } catch (Throwable failure) {
            Warnings.log(
                    new Problem(
                            Message.BACKGROUND_WORK_FAILED,
                            "lease renewal",
                            "A round of lease renewals failed; it is retried."),
                    failure);
        }
    }

    /** One round. It waits for no store. */
    public synchronized void renewWhatIsDue() {
        for (Attempt attempt :
                running.stream().filter(each -> !each.isRenewable()).toList()) {
            if (running.remove(attempt) && attempt.isOwner()) {
                warnOfMaximumHold(attempt);
            }
        }
        underWay.values().removeIf(BooleanSupplier::getAsBoolean);
        dueByStore().forEach((store, due) -> {
            if (!underWay.containsKey(store)) {
                request(store, due);
            }
        });
        afterRound.forEach(Runnable::run);
    }

    private static void warnOfMaximumHold(Attempt attempt) {
        attempt.warnings()
                .each(
                        Message.MAXIMUM_HOLD_EXCEEDED,
                        "a call is still running after its maximumHold of "
                                + attempt.call().definition().maximumHold()
                                + ". Its lease is no longer renewed, so it loses its key, and a duplicate can run beside it."
                                + " Raise 'maximumHold' above the longest run");
    }

    /**
     * If one is due, those that are nearly due go along: attempts that began one after the other are renewed together
     * from then on, and a renewal of many costs a store little more than one of a few.
     */
    private IdentityHashMap<IdempotencyStore, List<Attempt>> dueByStore() {
        IdentityHashMap<IdempotencyStore, List<Attempt>> due = running.stream()
                .filter(Attempt::renewalIsNearlyDue)
                .collect(Collectors.groupingBy(Attempt::store, IdentityHashMap::new, Collectors.toList()));
        due.values().removeIf(attempts -> attempts.stream().noneMatch(Attempt::renewalIsDue));
        return due;
    }

    private void request(IdempotencyStore store, List<Attempt> attempts) {
        // Before anything is sent: the lease may begin in the store at any later moment.
        long askedAt = ticker.getAsLong();
        List<Renewal> renewals =
                attempts.stream().map(attempt -> attempt.renewal(askedAt)).toList();
        long patience = renewals.stream()
                .mapToLong(renewal -> renewal.lease().toNanos() / 10)
                .min()
                .orElse(0);
        AtomicBoolean isOver = new AtomicBoolean();
        underWay.put(store, () -> isOver.get() || ticker.getAsLong() - askedAt >= patience);
        threads.execute(() -> {
            for (int from = 0; from < renewals.size(); from += BATCH) {
                int to = Math.min(renewals.size(), from + BATCH);
                renewSurviving(store, attempts.subList(from, to), renewals.subList(from, to), askedAt);
            }
            isOver.set(true);
        });
    }

    /** Whatever a store throws, the next batch and the next round must come. */
    private void renewSurviving(IdempotencyStore store, List<Attempt> attempts, List<Renewal> asked, long askedAt) {
        try {
            List<Renewal.Answer> replies = store.renew(asked);
            List<Renewal> confirmed = new ArrayList<>();
            for (int i = 0; i < asked.size(); i++) {
                attempts.get(i).renewed(replies.get(i), askedAt);
                counter(replies.get(i)).increment();
                if (replies.get(i) == Renewal.Answer.CONFIRMED) {
                    confirmed.add(asked.get(i));
                }
            }
            if (!confirmed.isEmpty()) {
                store.renewed(confirmed);
            }
        } catch (Throwable failure) {
            Warnings.log(
                    new Problem(
                            Message.BACKGROUND_WORK_FAILED,
                            "lease renewal",
                            "A renewal of " + asked.size() + " leases failed; it is retried."),
                    failure);
        }
    }

    /** Forgets everything: from now on every lease expires as last confirmed. */
    @Override
    public void close() {
        owned.forEach(ExecutorService::shutdownNow);
        running.clear();
    }
}
