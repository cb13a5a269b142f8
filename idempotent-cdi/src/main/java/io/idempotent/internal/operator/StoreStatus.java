// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operator;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.idempotent.internal.protocol.store.CustomStore;
import io.idempotent.spi.Monitoring.InDoubt;
import io.idempotent.spi.Monitoring.State;

/**
 * Reports the health of the store that has the authoritative records. It also counts that store's calls in doubt, for
 * which nobody knows whether they took effect.
 */
@FunctionalInterface
public interface StoreStatus {
    /** Separates the name of a store from the name of one of its datasources, as in {@code database:loans}. */
    String PART = ":";

    /** Queries the store for the current number of calls whose outcome is unknown, per operation. */
    List<InDoubt> inDoubt() throws Exception;

    /**
     * Returns whether the store is up, by running the query of {@link #inDoubt} as a test. That query reads only a few
     * rows by an index, so it is as cheap as any other query that proves that the tables exist.
     */
    default State state() {
        try {
            inDoubt();
            return State.UP;
        } catch (Exception failure) {
            return State.DOWN;
        }
    }

    /** Returns the state of the store under the given name, followed by the states of its datasources, if any. */
    default Map<String, State> states(String name) {
        return Map.of(name, state());
    }

    /** Adds up the counts of several databases for each operation. */
    static List<InDoubt> sum(Stream<InDoubt> counts) {
        Map<String, InDoubt> byOperation = new TreeMap<>();
        counts.forEach(count -> byOperation.merge(
                count.operation(),
                count,
                (one, other) -> new InDoubt(
                        one.operation(),
                        one.calls() + other.calls(),
                        one.oldest().isBefore(other.oldest()) ? one.oldest() : other.oldest())));
        return List.copyOf(byOperation.values());
    }

    /** Returns the status of a custom store, which never has calls in doubt. */
    static StoreStatus ofCustom(CustomStore store) {
        return new StoreStatus() {
            @Override
            public List<InDoubt> inDoubt() {
                return List.of();
            }

            @Override
            public State state() {
                return store.health().probe() ? State.UP : State.DOWN;
            }
        };
    }
}
