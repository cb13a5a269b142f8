// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.jobs;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.testing.Eventually;

import static org.assertj.core.api.Assertions.assertThat;

/** Two deployments whose timers go off each second, and which share the database and Redis. */
public final class TwoNodes {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final Http first;
    private final Http second;

    public TwoNodes(ServerUnderTest server, Deployment one, Deployment two) {
        first = new Http(server.address(one));
        second = new Http(server.address(two));
    }

    public void playTimers() {
        onlyOneRuns();
        List.of(first, second).forEach(node -> node.openGate("job"));
        assertThat(Eventually.becomesTrue(LIMIT, () -> runs(first, "done") + runs(second, "done") >= 5))
                .as("it runs again")
                .isTrue();
        eachTickRunsOnce();
    }

    private void onlyOneRuns() {
        assertThat(Eventually.becomesTrue(LIMIT, () -> isRunning(first) || isRunning(second)))
                .as("one node runs")
                .isTrue();
        Http other = isRunning(first) ? second : first;
        assertThat(Eventually.becomesTrue(LIMIT, () -> runs(other, "refused") >= 3))
                .as("the other is refused")
                .isTrue();
        assertThat(isRunning(first)).isNotEqualTo(isRunning(second));
        assertThat(first.effects("job")).isZero();
    }

    /** A timer's own method is idempotent, too. */
    private void eachTickRunsOnce() {
        assertThat(Eventually.becomesTrue(LIMIT, () -> runs(first, "skipped") + runs(second, "skipped") >= 5))
                .as("a node finds that the other has run the tick")
                .isTrue();
        assertThat(Stream.of(first, second)
                        .flatMap(node -> Stream.of(node.get("runs/ticks").split(" "))))
                .filteredOn(tick -> !tick.isEmpty())
                .hasSizeGreaterThanOrEqualTo(5)
                .doesNotHaveDuplicates();
    }

    private static boolean isRunning(Http node) {
        return Boolean.parseBoolean(node.get("gates/job"));
    }

    private static int runs(Http node, String end) {
        return Integer.parseInt(node.get("runs/" + end));
    }
}
