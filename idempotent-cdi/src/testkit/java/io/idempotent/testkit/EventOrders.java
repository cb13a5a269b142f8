// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import org.junit.jupiter.api.function.ThrowingConsumer;

/** Delivers events in every order, for {@link Retries#assertAnyOrder}. */
final class EventOrders<T> {
    private static final int MAX_EVENTS = 5;

    private final Callable<T> newId;
    private final SortedMap<String, ThrowingConsumer<T>> events;
    private final ThrowingConsumer<T> check;
    private final RequestContexts requests = new RequestContexts();
    private final Set<T> usedIds = new HashSet<>();

    EventOrders(Callable<T> newId, Map<String, ThrowingConsumer<T>> events, ThrowingConsumer<T> check) {
        if (events.size() < 2 || events.size() > MAX_EVENTS) {
            throw new IllegalArgumentException("Pass 2 to " + MAX_EVENTS + " events, not " + events.size());
        }
        this.newId = newId;
        this.events = new TreeMap<>(events);
        this.check = check;
    }

    void runAll() throws Exception {
        runOrdersAfter(List.of());
    }

    private void runOrdersAfter(List<String> beginning) throws Exception {
        if (beginning.size() == events.size()) {
            runOrder(beginning);
        }
        for (String event : events.keySet()) {
            if (!beginning.contains(event)) {
                List<String> longer = new ArrayList<>(beginning);
                longer.add(event);
                runOrdersAfter(longer);
            }
        }
    }

    /** Checks before and between the late duplicates, because one duplicate can repair what another delivery broke. */
    private void runOrder(List<String> order) throws Exception {
        Run late = new Run(createId());
        late.deliverAndCheck(order);
        for (String duplicate : order) {
            late.deliverAndCheck(List.of(duplicate));
        }
        List<String> doubled =
                order.stream().flatMap(event -> Stream.of(event, event)).toList();
        new Run(createId()).deliverAndCheck(doubled);
    }

    private T createId() throws Exception {
        T id = requests.within(newId);
        if (!usedIds.add(id)) {
            throw new IllegalArgumentException("Each run needs a new business id, or it would only test replays");
        }
        return id;
    }

    /** The deliveries for one business id. */
    private final class Run {
        private final T id;
        private final List<String> history = new ArrayList<>();

        Run(T id) {
            this.id = id;
        }

        void deliverAndCheck(List<String> order) throws InterruptedException {
            Queue<String> pending = new ArrayDeque<>(order);
            int failuresInARow = 0;
            while (!pending.isEmpty()) {
                String event = pending.remove();
                Optional<Throwable> failure = deliver(event);
                if (failure.isEmpty()) {
                    history.add(event);
                    failuresInARow = 0;
                } else {
                    history.add(event + " (failed)");
                    pending.add(event);
                    if (++failuresInARow > 2 * pending.size()) {
                        throw report("A sender would redeliver '" + event + "' without end", failure.get());
                    }
                }
            }
            Optional<Throwable> wrongState = requests.catchFailure(() -> check.accept(id));
            if (wrongState.isPresent()) {
                throw report("The check fails", wrongState.get());
            }
        }

        private Optional<Throwable> deliver(String name) throws InterruptedException {
            ThrowingConsumer<T> event = Objects.requireNonNull(events.get(name));
            return requests.catchFailure(() -> Deliveries.inTurn(1, Deliveries.supplier(() -> event.accept(id))))
                    .filter(failure -> !Deliveries.isDuplicate(failure));
        }

        private AssertionError report(String problem, Throwable cause) {
            return new AssertionError(
                    problem + " after the order " + history + ". Give each state its own key, throw"
                            + " if an event comes too early, and ignore an event that is older than the stored state.",
                    cause);
        }
    }
}
