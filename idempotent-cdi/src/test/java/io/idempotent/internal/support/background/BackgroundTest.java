// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.background;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.logging.Logger;

import io.idempotent.internal.server.NamingContext;
import io.idempotent.testing.BareServer;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.OtherThread;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** When the application stops, tasks that were already submitted may finish, up to a timeout. */
class BackgroundTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int MORE_THAN_THREADS = 20;

    private final ExecutorService serversPool = Executors.newCachedThreadPool();
    private final CountDownLatch storeReplies = new CountDownLatch(1);
    private final AtomicInteger ended = new AtomicInteger();

    @AfterEach
    void stopTheServer() {
        serversPool.shutdownNow();
    }

    private Background background(boolean managed) {
        return Background.of(new BareServer(Optional.of(serversPool).filter(any -> managed)), NamingContext.NONE);
    }

    private void endWhenTheStoreReplies() {
        try {
            if (storeReplies.await(240, TimeUnit.SECONDS)) {
                ended.incrementAndGet();
            }
        } catch (InterruptedException cutOff) {
            Thread.currentThread().interrupt();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whatIsQueuedAtTheStop_isEnded(boolean managed) throws Exception {
        Background background = background(managed);
        for (int i = 0; i < MORE_THAN_THREADS; i++) {
            background.ends().execute(this::endWhenTheStoreReplies);
        }
        try (OtherThread stopping = new OtherThread()) {
            var stopped = stopping.begins(() -> {
                background.close(PATIENCE);
                return null;
            });
            storeReplies.countDown();
            stopped.get(240, TimeUnit.SECONDS);
        }

        assertThat(ended).hasValue(MORE_THAN_THREADS);
        assertThat(serversPool.isShutdown()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whatDoesNotEnd_isLeftToItsLease(boolean managed) {
        Background background = background(managed);
        background.ends().execute(this::endWhenTheStoreReplies);

        quietly(() -> background.close(Duration.ofMillis(50)));

        assertThat(ended).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void afterTheStop_nothingIsTaken(boolean managed) {
        Background background = background(managed);
        background.close(PATIENCE);

        assertThatExceptionOfType(RejectedExecutionException.class)
                .isThrownBy(() -> background.ends().execute(ended::incrementAndGet));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyUnrecordedOutcomes_areWarnedOf(boolean managed) throws Exception {
        try (LogBook log = LogBook.open()) {
            Background rounds = background(managed);
            CountDownLatch begun = new CountDownLatch(1);
            rounds.repeat("A look", Duration.ofMillis(1), () -> {
                begun.countDown();
                endWhenTheStoreReplies();
            });
            assertThat(begun.await(240, TimeUnit.SECONDS)).isTrue();
            rounds.reconcilers().execute(this::endWhenTheStoreReplies);
            rounds.close(Duration.ofMillis(50));
            assertThat(log.warnings()).isEmpty();

            Background ends = background(managed);
            ends.ends().execute(this::endWhenTheStoreReplies);
            ends.close(Duration.ofMillis(50));
            assertThat(log.warnings())
                    .containsExactly(
                            "IDEMPOTENT-364 shutdown: The application stopped before the outcomes of 1 calls were recorded; their keys"
                                    + " are released, or in doubt, when their leases expire.");
        }
    }

    /** Reconcilers are application code and can hang, so each gets a thread of its own. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void hangingReconcilers_blockNoOtherTask(boolean managed) {
        Background background = background(managed);
        for (int i = 0; i < MORE_THAN_THREADS; i++) {
            background.reconcilers().execute(this::endWhenTheStoreReplies);
        }
        AtomicInteger others = new AtomicInteger();
        List.of(background.ends(), background.reconcilers())
                .forEach(executor -> executor.execute(others::incrementAndGet));
        AtomicInteger rounds = new AtomicInteger();
        background.repeat("A look", Duration.ofMillis(1), rounds::incrementAndGet);

        Eventually.holds(PATIENCE, () -> others.get() == 2 && rounds.get() > 1);

        assertThat(ended).hasValue(0);
        storeReplies.countDown();
        background.close(PATIENCE);
        assertThat(ended).as("a question under way may be answered").hasValue(MORE_THAN_THREADS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void afterTheStop_noRoundBegins(boolean managed) {
        Background background = background(managed);
        AtomicInteger rounds = new AtomicInteger();
        background.repeat("A look", Duration.ofMillis(1), rounds::incrementAndGet);
        Eventually.holds(PATIENCE, () -> rounds.get() > 1);

        background.close(PATIENCE);

        int last = rounds.get();
        LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        assertThat(rounds).hasValue(last);
    }

    @Test
    void taskThatTheServerRejects_isNotWaitedFor() {
        Background background = background(true);
        serversPool.shutdownNow();
        CompletableFuture<Boolean> recorded = new CompletableFuture<>();
        background.ends().execute(() -> recorded.complete(true));
        assertThat(recorded)
                .as("the end of a call takes a thread of the library")
                .succeedsWithin(Duration.ofMinutes(1));
        assertThatExceptionOfType(RejectedExecutionException.class)
                .isThrownBy(() -> background.reconcilers().execute(ended::incrementAndGet));

        long before = System.nanoTime();
        background.close(PATIENCE);

        assertThat(Duration.ofNanos(System.nanoTime() - before)).isLessThan(PATIENCE);
    }

    @Test
    void whatFails_isNotWaitedForEither() {
        Background.HandOffs handOffs = new Background.HandOffs(Runnable::run);

        assertThatExceptionOfType(IllegalStateException.class)
                .isThrownBy(() -> handOffs.execute(() -> {
                    throw new IllegalStateException("a defect");
                }));

        assertThat(handOffs.close(Duration.ZERO)).isZero();
    }

    private static void quietly(Runnable action) {
        Logger complaining = Logger.getLogger("io.idempotent");
        complaining.setLevel(Level.OFF);
        try {
            action.run();
        } finally {
            complaining.setLevel(null);
        }
    }
}
