// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

import jakarta.enterprise.context.ApplicationScoped;

import io.idempotent.Idempotent;
import io.idempotent.OperationInProgressException;
import io.idempotent.Reconciles;
import io.idempotent.Recovery;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;
import io.idempotent.testing.Concurrently;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;

import static org.assertj.core.api.Assertions.assertThat;

/** Counts the runs of a remote charge. No rollback hides a second run of such a method. */
@ApplicationScoped
public class CountedCharges {
    private static final int CALLERS = 40;
    private static final int ENOUGH_GROUPS = 20;

    /** All nodes of a test share these counts. Each order's number is unique in the process. */
    private static final Map<String, Integer> RUNS = new ConcurrentHashMap<>();

    @Idempotent(name = "counted-charge", key = "#{order}", recovery = Recovery.RECONCILE)
    public void charge(String order) {
        RUNS.merge(order, 1, Integer::sum);
    }

    /** Every charge succeeds, so none may ever be in doubt. */
    @ApplicationScoped
    @Reconciles("counted-charge")
    public static class Provider implements Reconciler {
        @Override
        public Verdict reconcile(DoubtfulAttempt attempt) {
            return Verdict.unknown("no charge has failed");
        }
    }

    /** Repeats {@link #assertEachRunsOnce} until reservations have really been written in groups. */
    public static void assertEachRunsOnceInGroups(BiConsumer<Integer, String> charge) {
        try (LogBook log = LogBook.open()) {
            Eventually.holds(Duration.ofMinutes(3), () -> {
                assertEachRunsOnce(charge);
                return groups(log) >= ENOUGH_GROUPS;
            });
        }
    }

    /** Returns the number of groups that have inserted a row. */
    public static long groups(LogBook log) {
        return log.said().stream()
                .filter(line -> line.matches("A group of \\d+ calls inserts [1-9].*"))
                .count();
    }

    /**
     * Charges many new orders at once, and then retries them.
     *
     * @param charge gets the caller's number and the order. Callers 0 and 1 have the same order, as do 2 and 3, and so on
     */
    public static void assertEachRunsOnce(BiConsumer<Integer, String> charge) {
        String round = UUID.randomUUID().toString();
        List<String> orders = Concurrently.call(CALLERS, caller -> {
            String order = round + "-" + caller / 2;
            try {
                charge.accept(caller, order);
            } catch (OperationInProgressException duplicate) {
                // The order's other caller is charging it.
            }
            return order;
        });
        assertThat(orders).map(RUNS::get).as("runs").containsOnly(1);

        for (int caller = 0; caller < CALLERS; caller++) {
            charge.accept(caller, orders.get(caller));
        }
        assertThat(orders).map(RUNS::get).as("runs after the retries").containsOnly(1);
    }
}
