// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.background;

import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

import io.idempotent.internal.server.NamingContext;
import io.idempotent.testing.BareServer;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** If a run of the task fails or the executor rejects it, the failure is logged and the run is retried. */
class NonOverlappingTaskTest {
    private final AtomicInteger ran = new AtomicInteger();
    private final NonOverlappingTask rounds = new NonOverlappingTask("A look", ran::incrementAndGet);

    @Test
    void anExecutorThatIsFull_isLoggedOnce_untilItWorks() {
        try (LogBook log = LogBook.open()) {
            for (int i = 0; i < 2; i++) {
                rounds.begin(NonOverlappingTaskTest::full);
                rounds.begin(NonOverlappingTaskTest::full);
                rounds.begin(Runnable::run);
            }

            assertThat(log.warnings())
                    .containsExactly(
                            "IDEMPOTENT-367 background work: A look could not start; it is retried.",
                            "IDEMPOTENT-367 background work: A look could not start; it is retried.");
        }
        assertThat(ran).hasValue(2);
    }

    private static void full(Runnable round) {
        throw new RejectedExecutionException("full");
    }

    @Test
    void anApplicationThatStops_isNoTrouble() {
        try (LogBook log = LogBook.open()) {
            Background stopped = Background.of(new BareServer(Optional.empty()), NamingContext.NONE);
            stopped.close();
            rounds.begin(stopped.reconcilers());

            assertThat(log.warnings()).isEmpty();
        }
    }

    @Test
    void aRoundThatFails_isLogged_andRetried() {
        NonOverlappingTask failing = new NonOverlappingTask("A look", () -> {
            ran.incrementAndGet();
            throw new java.io.IOException("down");
        });
        try (LogBook log = LogBook.open()) {
            failing.begin(Runnable::run);
            failing.begin(Runnable::run);

            assertThat(log.warnings())
                    .containsExactly(
                            "IDEMPOTENT-367 background work: A look did not finish (java.io.IOException: down); it continues later.");
        }
        assertThat(ran).hasValue(2);
    }

    @Test
    void aRoundThatIsRunning_isNotJoined() {
        NonOverlappingTask[] nested = new NonOverlappingTask[1];
        nested[0] = new NonOverlappingTask("A look", () -> {
            ran.incrementAndGet();
            nested[0].begin(Runnable::run);
        });

        nested[0].begin(Runnable::run);

        assertThat(ran).hasValue(1);
    }
}
