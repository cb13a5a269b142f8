// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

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
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Renewal;

/**
 * Renews the leases of the attempts that run in this process. All leases that are due at one store are renewed in one
 * call to that store. Thread-safe.
 *
 * <p>The timer thread never waits for a store, because each call to a store runs on a thread of its own. If the store
 * does not reply within a tenth of the lease's length, the renewal is sent again on another connection. So a store,
 * connection or pool that hangs does not hold up the leases that can be renewed without it.
 */
public final class Renewals implements AutoCloseable {
    /**
     * The pause between two checks for leases that need renewal. It is short enough to renew even the shortest allowed
     * lease on time, which is after a third of the lease's length.
     */
    private static final Duration PERIOD = Duration.ofMillis(200);

    /** The maximum number of leases in one request. A store with a lower limit splits the request itself. */
    private static final int BATCH = 1000;

    private final Set<Attempt> running = ConcurrentHashMap.newKeySet();

    /**
     * The stores that are processing a renewal request. Each value returns true once that request has ended or has
     * taken too long, so that the next request may be sent.
     */
    private final IdentityHashMap<IdempotencyStore, BooleanSupplier> underWay = new IdentityHashMap<>();

    private final Map<Renewal.Answer, LongAdder> counts = new EnumMap<>(Renewal.Answer.class);
    private final List<Runnable> afterRound = new CopyOnWriteArrayList<>();
    private final LongSupplier ticker;
    private final Executor threads;
    private final List<ExecutorService> owned;

    /**
     * Creates an instance without a timer. The ticker measures the leases, and the executor runs the requests to
     * stores.
     */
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
     * Creates an instance that starts renewing at once, on threads of its own.
     *
     * @param ticker the clock that measures leases, in nanoseconds
     * @param threadFactory the factory for the timer's thread
     * @param requests runs the requests to stores, and is shut down with this instance
     * @return the instance, which must be closed when the application stops
     */
    @SuppressWarnings("FutureReturnValueIgnored") // The scheduled task catches and logs its own failures.
    public static Renewals started(LongSupplier ticker, ThreadFactory threadFactory, ExecutorService requests) {
        ScheduledExecutorService clock = new ScheduledThreadPoolExecutor(1, threadFactory);

        Renewals renewals = new Renewals(ticker, requests, List.of(clock, requests));
        clock.scheduleWithFixedDelay(
                renewals::surviveOneRound, PERIOD.toMillis(), PERIOD.toMillis(), TimeUnit.MILLISECONDS);
        return renewals;
    }

    /** Returns how many renewals have received the given reply so far. */
    public long count(Renewal.Answer reply) {
        return counter(reply).sum();
    }

    private LongAdder counter(Renewal.Answer reply) {
        return Objects.requireNonNull(counts.get(reply));
    }

    LongSupplier ticker() {
        return ticker;
    }

    /**
     * Adds a task that the timer thread runs after each of its periodic checks for due leases. The task must not block.
     */
    public void afterEachRound(Runnable task) {
        afterRound.add(task);
    }

    void add(Attempt attempt) {
        running.add(attempt);
    }

    void remove(Attempt attempt) {
        running.remove(attempt);
    }

    /**
     * Renews the leases that are due and logs any failure, because a scheduled executor never repeats a task that has
     * thrown.
     */
    private void surviveOneRound() {
        try {
            renewWhatIsDue();
        } catch (Throwable failure) {
            Warnings.log(
                    new Problem(
                            Message.BACKGROUND_WORK_FAILED,
                            "lease renewal",
                            "A round of lease renewals failed; it is retried."
                                    + " Fix the cause soon, because a call whose lease expires loses its key."),
                    failure);
        }
    }

    /** Sends one renewal request to each store that has leases due for renewal, without waiting for the replies. */
    public synchronized void renewWhatIsDue() {
        for (Attempt attempt :
                running.stream().filter(each -> !each.isRenewable()).toList()) {
            if (running.remove(attempt) && attempt.isOwner()) {
                warnOfMaximumHold(attempt);
            }
        }
        underWay.values().removeIf(BooleanSupplier::getAsBoolean);
        groupDueByStore().forEach((store, due) -> {
            if (!underWay.containsKey(store)) {
                requestRenewals(store, due);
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
                                + " Raise 'maximumHold' above the longest run, unless the call hangs");
    }

    /**
     * Groups the attempts whose leases must be renewed by store. If one lease in a store is due, that store's nearly
     * due leases are included, because renewing many leases at once costs little more than renewing a few. Attempts
     * that began at about the same time are then renewed together from that point on.
     */
    private IdentityHashMap<IdempotencyStore, List<Attempt>> groupDueByStore() {
        IdentityHashMap<IdempotencyStore, List<Attempt>> due = running.stream()
                .filter(Attempt::renewalIsNearlyDue)
                .collect(Collectors.groupingBy(Attempt::store, IdentityHashMap::new, Collectors.toList()));
        due.values().removeIf(attempts -> attempts.stream().noneMatch(Attempt::renewalIsDue));
        return due;
    }

    private void requestRenewals(IdempotencyStore store, List<Attempt> attempts) {
        // Read the time before anything is sent, because the store may start the new lease at any later moment.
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

    /**
     * Renews one batch of leases. A failure is only logged, so that the remaining batches and later renewals still run.
     */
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
                            "A renewal of " + asked.size() + " leases failed; it is retried."
                                    + " Fix the cause soon, because a call whose lease expires loses its key."),
                    failure);
        }
    }

    /** Stops all renewals. Each lease then expires at the time that the store last confirmed. */
    @Override
    public void close() {
        owned.forEach(ExecutorService::shutdownNow);
        running.clear();
    }
}
