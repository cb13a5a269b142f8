// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Reports the library's status for health checks and dashboards: the state of its stores, the calls in doubt, and this
 * node's calls in the last hour.
 *
 * <p>An injectable bean. Thread-safe.
 */
public interface Monitoring {

    /**
     * Checks whether each configured store responds.
     *
     * @return the state of each store by its name, in this order: {@code database}, {@code custom} or {@code memory}, then
     *     {@code redis}. If operations name datasources, {@code database} summarizes them, and is followed by
     *     {@code database:<name>} for each. The node can serve calls while only such an entry is down
     */
    Map<String, State> stores();

    /**
     * Counts the calls in doubt, on all nodes.
     *
     * @return one entry for each operation that has calls in doubt
     * @throws io.idempotent.IdempotencyException if the store is unavailable
     */
    List<InDoubt> inDoubt();

    /**
     * Returns this node's call counts for the last 60 minutes. Calls are counted only if
     * {@code idempotent.http.operators-role} is set.
     *
     * @return one entry for each operation and minute with calls, oldest first. Operations beyond the first hundred are
     *     counted together, under an empty name
     */
    List<Minute> lastHour();

    /**
     * Lists the operations of this node. Annotated methods are listed from startup, and programmatic operations once
     * they are built.
     *
     * @return the operations, ordered by name
     */
    default List<Deployed> operations() {
        return List.of();
    }

    /**
     * A deployed operation.
     *
     * @param operation the operation's name
     * @param key a description for people: the key expressions, or else the source of the key
     * @param store {@code database}, {@code redis}, {@code memory} or {@code custom}; {@code database:<name>} if the operation names another datasource than {@code idempotent.datasource}
     * @param retention how long its records are retained; zero for a job with {@code period = "schedule"}, whose
     *     record is retained until the next tick
     */
    record Deployed(String operation, String key, String store, Duration retention) {}

    /** Describes whether calls can use a store. */
    enum State {
        /** The store responds. */
        UP,
        /**
         * The store is partly unavailable. Either Redis is down and durable operations continue without it, or the
         * databases of some tenants or some of several datasources are down.
         */
        DEGRADED,
        /** The store does not respond, and calls that need it are rejected. */
        DOWN
    }

    /**
     * The calls in doubt of one operation.
     *
     * @param operation the operation's name
     * @param calls the number of calls in doubt
     * @param oldest when the oldest of these calls was marked as in doubt, by the store's clock
     */
    record InDoubt(String operation, long calls, Instant oldest) {}

    /**
     * The call counts of one operation in one minute.
     *
     * @param operation the operation's name
     * @param at when the minute began
     * @param calls the number of all calls
     * @param duplicates the number of calls that did not run because another call with their key had run or was running
     * @param failures the number of calls that ran without success, or were rejected because a store was unavailable
     */
    record Minute(String operation, Instant at, int calls, int duplicates, int failures) {}
}
