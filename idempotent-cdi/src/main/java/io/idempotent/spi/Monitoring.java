// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * How the library does: its stores, the calls in doubt, and what this node did in the last hour. For health checks and for
 * the pages of operators.
 *
 * <p>An injectable bean. Thread-safe.
 */
public interface Monitoring {

    /**
     * Asks each store whether it answers.
     *
     * @return the stores that the settings name: {@code database} or {@code memory}, then {@code redis}
     */
    Map<String, State> stores();

    /**
     * Counts the calls in doubt, on all nodes.
     *
     * @return one entry for each operation that has any
     * @throws io.idempotent.IdempotencyException if the store gives no clear answer
     */
    List<InDoubt> inDoubt();

    /**
     * What this node did in the last 60 minutes. Counted only where {@link HttpSettings#operatorsRole()} names a role.
     *
     * @return the minutes with calls, the oldest first; operations beyond the first hundred count as one without a name
     */
    List<Minute> lastHour();

    /** Whether calls can use a store. */
    enum State {
        /** It answers. */
        UP,
        /** It does not answer, and operations with a database go on without it. */
        DEGRADED,
        /** It does not answer, and calls that need it are refused. */
        DOWN
    }

    /**
     * The calls in doubt of one operation.
     *
     * @param operation its name
     * @param calls how many
     * @param oldest since when the first of them is in doubt, by the store's clock
     */
    record InDoubt(String operation, long calls, Instant oldest) {}

    /**
     * What one operation did in one minute.
     *
     * @param operation its name
     * @param at when the minute began
     * @param calls all calls
     * @param duplicates those that did not run because another one had run or was running
     * @param failures those that ran and did not succeed, and those that the stores could not decide
     */
    record Minute(String operation, Instant at, int calls, int duplicates, int failures) {}
}
