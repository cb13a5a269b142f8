// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operator;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.WhenInProgress;
import io.idempotent.internal.operator.NodeMonitoring.Tally;
import io.idempotent.internal.operator.SearchResult.Gap;
import io.idempotent.internal.operator.SearchResult.Reason;
import io.idempotent.internal.protocol.operation.Operation;

/**
 * What the operator console reads beyond the public {@code IdempotencyRecords} and {@code Monitoring}. Thread-safe.
 *
 * @param database returns the records, or throws if the application has no database
 * @param node returns the activity of this node, or empty if the application does not use the library yet
 * @param operations finds an operation of the started library by its name
 */
public record ConsoleData(
        Supplier<OperatorRecords> database,
        Supplier<Optional<NodeMonitoring>> node,
        Function<String, Optional<Operation>> operations) {
    /** With its last statements, a search then ends within the 30 seconds that many proxies give a request. */
    private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(15);

    private enum Column {
        RAN,
        REPLAYED,
        REJECTED,
        FAILED
    }

    public OperatorRecords records() {
        return database.get();
    }

    /** Lists the newest calls of all operations whose key has the given part. This may read all records. */
    public SearchResult findByKeyPart(String part, int most) {
        long deadline = System.nanoTime() + SEARCH_TIMEOUT.toNanos();
        SearchResult found = records().findByKeyPart(part, most, () -> System.nanoTime() - deadline > 0);
        return found.withGaps(node.get().orElseThrow().operations().stream()
                .filter(each -> !each.store().startsWith("database"))
                .map(each -> new Gap(Reason.NOT_IN_DATABASE, Optional.of(each.operation()))));
    }

    /** Returns this node's calls of the last hour, oldest first. */
    public List<CallCounts> countLastHour() {
        return node.get().stream()
                .flatMap(known -> known.tallyLastHour().stream())
                .map(this::count)
                .toList();
    }

    /** Counts an operation's last replay as a rejection, because the HTTP jar has withheld the stored response. */
    public void recountReplayAsRejected(String operation) {
        node.get().orElseThrow().recountReplayAsRejected(operation);
    }

    private CallCounts count(Tally tally) {
        WhenInProgress whenInProgress = operations
                .apply(tally.minute().operation())
                .map(operation -> operation.definition().whenInProgress())
                .orElse(WhenInProgress.REJECT);
        Map<Column, Integer> sums = new EnumMap<>(Column.class);
        tally.outcomes()
                .forEach((outcome, calls) -> sums.merge(classify(outcome, whenInProgress), calls, Integer::sum));
        return new CallCounts(
                tally.minute(),
                sums.getOrDefault(Column.RAN, 0),
                sums.getOrDefault(Column.REPLAYED, 0),
                sums.getOrDefault(Column.REJECTED, 0),
                sums.getOrDefault(Column.FAILED, 0));
    }

    private static Column classify(Outcome outcome, WhenInProgress whenInProgress) {
        return switch (outcome) {
            // The outcome REJECTED is the method's own exception, which is stored as its result.
            case EXECUTED, REJECTED, UNGUARDED -> Column.RAN;
            case REPLAYED -> Column.REPLAYED;
            // All nodes but one skip each tick of a healthy job.
            case IN_PROGRESS -> whenInProgress == WhenInProgress.SKIP ? Column.REPLAYED : Column.REJECTED;
            case FAILURE_KEPT,
                    RESULT_GONE,
                    DOUBT_KEPT,
                    ALREADY_SUCCEEDED,
                    KEY_REUSED,
                    KEY_EXPIRED,
                    UNAVAILABLE,
                    REFUSED -> Column.REJECTED;
            case FAILED_BUT_COMMITTED, FREED, LEASE_LOST, UNKNOWN, IN_DOUBT, TAKEN_OVER -> Column.FAILED;
            case FOUND_DONE, FOUND_NOT_DONE, STILL_IN_DOUBT ->
                throw new IllegalArgumentException("A reconciler's verdict is not a call");
        };
    }
}
