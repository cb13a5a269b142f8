// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.WhenInProgress;
import io.idempotent.internal.bridge.CallCounts;
import io.idempotent.internal.bridge.ConsoleData;
import io.idempotent.internal.bridge.CurrentCall;
import io.idempotent.internal.bridge.RecordDetails;
import io.idempotent.internal.bridge.SearchResult;
import io.idempotent.internal.bridge.SearchResult.Gap;
import io.idempotent.internal.bridge.SearchResult.Reason;
import io.idempotent.internal.cdi.runtime.Library;
import io.idempotent.internal.monitoring.NodeMonitoring.Tally;

/** Runs the queries of the operator console on the application's library. */
final class ConsoleBridge implements ConsoleData {
    /** With its last statements, a search then ends within the 30 seconds that many proxies give a request. */
    private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(15);

    private final IdempotencyRuntime runtime;

    private enum Column {
        RAN,
        REPLAYED,
        REJECTED,
        FAILED
    }

    ConsoleBridge(IdempotencyRuntime runtime) {
        this.runtime = runtime;
    }

    @Override
    public SearchResult findByKeyPart(String part, int most) {
        long deadline = System.nanoTime() + SEARCH_TIMEOUT.toNanos();
        SearchResult found = runtime.createRecords().findByKeyPart(part, most, () -> System.nanoTime() - deadline > 0);
        return found.withGaps(runtime.createMonitoring().operations().stream()
                .filter(each -> !each.store().startsWith("database"))
                .map(each -> new Gap(Reason.NOT_IN_DATABASE, Optional.of(each.operation()))));
    }

    @Override
    public Optional<RecordDetails> readDetails(String id) {
        return runtime.createRecords().readDetails(id);
    }

    @Override
    public Optional<CurrentCall> readCurrent(String id) {
        return runtime.createRecords().readCurrent(id);
    }

    @Override
    public Optional<String> previewResult(String id, String json) {
        return runtime.createRecords().previewResult(id, json);
    }

    @Override
    public List<CallCounts> countLastHour() {
        return runtime.library().startOnce().stream()
                .flatMap(
                        library -> library.monitoring().tallyLastHour().stream().map(tally -> count(tally, library)))
                .toList();
    }

    @Override
    public void recountReplayAsRejected(String operation) {
        runtime.library().started().monitoring().recountReplayAsRejected(operation);
    }

    private static CallCounts count(Tally tally, Library library) {
        WhenInProgress whenInProgress = library.operations()
                .named(tally.minute().operation())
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
