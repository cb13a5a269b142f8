// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.job;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.idempotent.Durability;
import io.idempotent.PeriodicJob;
import io.idempotent.PeriodicJob.State;
import io.idempotent.TransactionBoundary;
import io.idempotent.internal.operator.Metrics;
import io.idempotent.internal.protocol.ManualTicker;
import io.idempotent.internal.protocol.TestOperations;
import io.idempotent.internal.store.memory.MemoryStore;
import io.idempotent.internal.value.result.CheckedResults;
import io.idempotent.internal.value.result.JsonbResultCodec;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The node has just started, and has not run the job itself. */
class JobMetricsTest {
    private final ManualTicker ticker = new ManualTicker();
    private final JobMetrics metrics = metrics("schedule");

    private JobMetrics metrics(String period) {
        return new JobMetrics(
                Map.of(
                        "job",
                        TestOperations.of(
                                "job",
                                new MemoryStore(ticker),
                                CheckedResults.format("job", new JsonbResultCodec(), void.class, 100, List.of()),
                                TransactionBoundary.CALLERS,
                                Map.of("period", period, "durability", Durability.DURABLE))),
                Clock.systemUTC(),
                ticker);
    }

    @Test
    void overdueKeys_areCountedInTheDatabase() {
        assertThat(overdueAfter(metrics, State.UNKNOWN)).isEqualTo(-1);
        assertThat(overdueAfter(metrics, State.WAITING, State.RUNNING)).isEqualTo(0);
        assertThat(overdueAfter(metrics, State.OVERDUE, State.WAITING, State.OVERDUE))
                .isEqualTo(2);
    }

    /** With -1, JobNotSucceeding would count from the last success, and fire for a job that pauses overnight. */
    @Test
    void count_staysUntilTheNextRead() {
        Instant now = Instant.now();

        assertThat(overdueAfter(State.WAITING, now.minusSeconds(600))).isEqualTo(0);
        assertThat(overdueAfter(State.OVERDUE, now.minusSeconds(600))).isEqualTo(1);
    }

    @Test
    void keysOfAThrottle_areNotCounted() {
        assertThat(overdueAfter(metrics("1h"), State.OVERDUE)).isEqualTo(1);
        assertThat(overdueAfter(metrics("1h"), State.OVERDUE, State.WAITING)).isEqualTo(-1);
    }

    @Test
    void databaseThatIsNotOpen_isLeftAlone() {
        assertThat(metrics.isReadDue(() -> false)).isFalse();
    }

    @Test
    void slowQuery_isRepeatedRarely() {
        assertThat(metrics.isReadDue(() -> true)).isTrue();
        metrics.read(() -> {
            ticker.advance(Duration.ofSeconds(1));
            return List.of();
        });

        ticker.advance(Duration.ofMinutes(8));
        assertThat(metrics.isReadDue(() -> true)).isFalse();
        ticker.advance(Duration.ofMinutes(1));
        assertThat(metrics.isReadDue(() -> true)).isTrue();
    }

    private Number overdueAfter(JobMetrics metrics, State... states) {
        metrics.read(() -> Stream.of(states)
                .map(state -> new PeriodicJob(
                        "job", Duration.ZERO, state, Optional.empty(), Optional.empty(), Optional.empty()))
                .toList());
        return overdue(metrics);
    }

    private Number overdueAfter(State state, Instant nextDue) {
        metrics.read(() -> List.of(new PeriodicJob(
                "job", Duration.ZERO, state, Optional.empty(), Optional.of(nextDue), Optional.empty())));
        return overdue(metrics);
    }

    private static Number overdue(JobMetrics metrics) {
        return metrics.instruments(Map::of, now -> Map.of()).stream()
                .filter(instrument -> instrument.name().equals("idempotent.job.overdue"))
                .findFirst()
                .orElseThrow()
                .series()
                .get()
                .get(Map.of(Metrics.OPERATION, "job"));
    }
}
