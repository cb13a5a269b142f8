// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operator;

import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.idempotent.IdempotencyEvent;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.spi.Monitoring;
import io.idempotent.spi.Monitoring.Minute;

/**
 * Implements {@link Monitoring} for this node. It reports the health of the configured stores, and counts the calls of
 * the last hour per minute and operation. To limit memory use, only the first {@code MAX_OPERATIONS} operations get
 * their own counts, and all others share one. Thread-safe.
 */
public final class NodeMonitoring implements Monitoring, Consumer<IdempotencyEvent> {
    private static final int MINUTES = 60;
    private static final int MAX_OPERATIONS = 100;

    /**
     * The operation name under which calls are counted once too many operations have their own counts. All further
     * operations share this name.
     */
    private static final String OTHERS = "";

    private static final Set<Outcome> VERDICTS =
            EnumSet.of(Outcome.FOUND_DONE, Outcome.FOUND_NOT_DONE, Outcome.STILL_IN_DOUBT);

    private static final Set<Outcome> DUPLICATES = EnumSet.of(
            Outcome.REPLAYED,
            Outcome.FAILURE_KEPT,
            Outcome.RESULT_GONE,
            Outcome.DOUBT_KEPT,
            Outcome.IN_PROGRESS,
            Outcome.ALREADY_SUCCEEDED);

    private static final Set<Outcome> FAILURES = EnumSet.of(
            Outcome.FAILED_BUT_COMMITTED,
            Outcome.FREED,
            Outcome.LEASE_LOST,
            Outcome.UNKNOWN,
            Outcome.IN_DOUBT,
            Outcome.TAKEN_OVER,
            Outcome.UNAVAILABLE);

    private final String storeName;
    private final Supplier<Optional<StoreStatus>> status;
    private final Optional<BooleanSupplier> isRedisUp;
    private final Supplier<List<Deployed>> deployed;
    private final Clock clock;
    private final Map<String, Deque<Tally>> operations = new HashMap<>();

    /** The calls of one operation and minute, and how many of them had each outcome. */
    record Tally(Minute minute, Map<Outcome, Integer> outcomes) {}

    /**
     * Creates an instance with empty counts. Calls are counted only if their events are passed to {@link #accept}.
     *
     * @param storeName the name of the store that has the authoritative records: {@code database}, {@code custom} or
     *     {@code memory}
     * @param status returns the status of that store, or empty if there is none
     * @param isRedisUp finds out whether Redis responds now; empty if Redis is not used
     * @param deployed lists the operations
     * @param clock determines the minute in which a call is counted
     */
    public NodeMonitoring(
            String storeName,
            Supplier<Optional<StoreStatus>> status,
            Optional<BooleanSupplier> isRedisUp,
            Supplier<List<Deployed>> deployed,
            Clock clock) {
        this.deployed = deployed;
        this.storeName = storeName;
        this.status = status;
        this.isRedisUp = isRedisUp;
        this.clock = clock;
    }

    @Override
    public List<Deployed> operations() {
        return deployed.get();
    }

    @Override
    public Map<String, State> stores() {
        Map<String, State> stores = new LinkedHashMap<>();
        status.get().ifPresent(store -> stores.putAll(store.states(storeName)));
        State withoutRedis = stores.isEmpty() ? State.DOWN : State.DEGRADED;
        isRedisUp.ifPresent(isUp -> stores.put("redis", isUp.getAsBoolean() ? State.UP : withoutRedis));
        return stores;
    }

    @Override
    public List<InDoubt> inDoubt() {
        try {
            Optional<StoreStatus> store = status.get();
            return store.isPresent() ? store.get().inDoubt() : List.of();
        } catch (Exception failure) {
            throw IdempotencyException.of(
                    Refusal.UNAVAILABLE, "records", "the store cannot list the calls in doubt now.", failure);
        }
    }

    // The following methods count the calls of the last hour.

    /**
     * Returns whether an event reports a call. The other events report what a reconciler has later found out about an
     * abandoned attempt.
     */
    static boolean isCall(IdempotencyEvent event) {
        return !VERDICTS.contains(event.outcome());
    }

    @Override
    public void accept(IdempotencyEvent event) {
        if (isCall(event)) {
            add(event);
        }
    }

    private synchronized void add(IdempotencyEvent event) {
        boolean hasPlace = operations.size() < MAX_OPERATIONS || operations.containsKey(event.operation());
        String operation = hasPlace ? event.operation() : OTHERS;
        Deque<Tally> minutes = operations.computeIfAbsent(operation, first -> new ArrayDeque<>());
        Instant present = minute();
        Tally last = minutes.peekLast();
        Tally tally = last != null && last.minute().at().equals(present)
                ? minutes.removeLast()
                : new Tally(new Minute(operation, present, 0, 0, 0), new EnumMap<>(Outcome.class));
        tally.outcomes().merge(event.outcome(), 1, Integer::sum);
        Minute before = tally.minute();
        Minute after = new Minute(
                operation,
                present,
                before.calls() + 1,
                before.duplicates() + (DUPLICATES.contains(event.outcome()) ? 1 : 0),
                before.failures() + (isFailure(event) ? 1 : 0));
        minutes.addLast(new Tally(after, tally.outcomes()));
        if (minutes.size() > MINUTES) {
            minutes.removeFirst();
        }
    }

    /** Changes the outcome of an operation's last replay, whose event had fired before its caller was rejected. */
    synchronized void recountReplayAsRejected(String operation) {
        Stream.ofNullable(operations.get(operations.containsKey(operation) ? operation : OTHERS))
                .flatMap(Deque::stream)
                .map(Tally::outcomes)
                .filter(outcomes -> outcomes.getOrDefault(Outcome.REPLAYED, 0) > 0)
                .reduce((earlier, later) -> later)
                .ifPresent(outcomes -> {
                    outcomes.merge(Outcome.REPLAYED, -1, Integer::sum);
                    outcomes.merge(Outcome.REFUSED, 1, Integer::sum);
                });
    }

    private static boolean isFailure(IdempotencyEvent event) {
        return FAILURES.contains(event.outcome())
                || event.refusal().map(Refusal::status).orElse(0) >= 500;
    }

    private Instant minute() {
        return clock.instant().truncatedTo(ChronoUnit.MINUTES);
    }

    @Override
    public List<Minute> lastHour() {
        return tallyLastHour().stream().map(Tally::minute).toList();
    }

    /** Returns the minutes of {@link #lastHour}, each with a snapshot of its outcomes. */
    synchronized List<Tally> tallyLastHour() {
        Instant hourAgo = minute().minus(MINUTES, ChronoUnit.MINUTES);
        return operations.values().stream()
                .flatMap(Deque::stream)
                .filter(tally -> tally.minute().at().isAfter(hourAgo))
                .map(tally -> new Tally(tally.minute(), Map.copyOf(tally.outcomes())))
                .sorted(Comparator.comparing(
                        Tally::minute, Comparator.comparing(Minute::at).thenComparing(Minute::operation)))
                .toList();
    }
}
