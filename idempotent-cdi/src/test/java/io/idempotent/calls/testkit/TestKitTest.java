// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.testkit;

import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Observes;

import io.idempotent.AlreadySucceededException;
import io.idempotent.IdempotencyEvent;
import io.idempotent.Idempotent;
import io.idempotent.WhenSucceeded;
import io.idempotent.testing.Application;
import io.idempotent.testkit.Deliveries;
import io.idempotent.testkit.TestRecords;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What the test kit does for applications. */
class TestKitTest {

    /** Completes its stage when a duplicate was rejected. */
    @ApplicationScoped
    static class Later {
        private final CompletableFuture<Integer> outcome = new CompletableFuture<>();
        private final AtomicInteger runs = new AtomicInteger();

        @Idempotent(name = "later", key = "#{order}")
        public CompletionStage<Integer> book(String order) {
            return outcome.thenApply(any -> runs.incrementAndGet());
        }

        void refused(@Observes IdempotencyEvent event) {
            if (event.outcome() == IdempotencyEvent.Outcome.IN_PROGRESS) {
                outcome.complete(1);
            }
        }

        int runs() {
            return runs.get();
        }
    }

    @ApplicationScoped
    static class Desk {
        private final AtomicInteger runs = new AtomicInteger();

        @Idempotent(
                name = "priced",
                key = {"#{price}", "#{at}"})
        public int book(BigDecimal price, OffsetDateTime at) {
            return runs.incrementAndGet();
        }
    }

    @RequestScoped
    static class Ballot {
        static final AtomicInteger VOTES = new AtomicInteger();

        @Idempotent(name = "vote", key = "#{voter}", whenSucceeded = WhenSucceeded.REJECT)
        public String vote(String voter) {
            VOTES.incrementAndGet();
            return "counted";
        }

        @Idempotent(name = "mail-vote", key = "#{voter}", whenSucceeded = WhenSucceeded.REJECT)
        public CompletionStage<String> mail(String voter) {
            VOTES.incrementAndGet();
            return CompletableFuture.completedFuture("counted");
        }

        public int votes() {
            return VOTES.get();
        }
    }

    private static Application start(Class<?> bean) {
        return Application.start(Map.of("idempotent.store", "memory"), bean);
    }

    @Test
    void stageOfARejection_isRetried() throws Exception {
        try (Application application = start(Later.class)) {
            Later later = application.bean(Later.class);
            assertThat(Deliveries.atOnce(5, () -> later.book("1")))
                    .allSatisfy(stage -> assertThat(stage).isCompletedWithValue(1));
        }
    }

    @Test
    void rejectionThatTheTestHasWaitedFor_isRetried() throws Exception {
        try (Application application = start(Later.class)) {
            Later later = application.bean(Later.class);
            assertThat(Deliveries.assertOnce(
                            () -> later.book("1").toCompletableFuture().get(), later::runs))
                    .isOne();
        }
    }

    @Test
    void assertOnce_acceptsRejectedDuplicates_ofARequestScopedBean() throws Exception {
        try (Application application = start(Ballot.class)) {
            Ballot ballot = application.bean(Ballot.class);
            assertThat(Deliveries.assertOnce(() -> ballot.vote("ann"), ballot::votes))
                    .isEqualTo("counted");
            assertThat(Deliveries.assertOnce(() -> ballot.mail("bob"), ballot::votes))
                    .isCompletedWithValue("counted");

            assertThatThrownBy(() -> Deliveries.assertOnce(() -> ballot.vote("ann"), ballot::votes))
                    .hasMessageContaining("had 0 effects");
            assertThatThrownBy(() -> Deliveries.inTurn(1, () -> ballot.vote("ann")))
                    .isInstanceOf(AlreadySucceededException.class);
        }
    }

    @Test
    void assertOnce_needsNoContainer() {
        AtomicInteger runs = new AtomicInteger();
        assertThatThrownBy(() -> Deliveries.assertOnce(() -> runs.incrementAndGet(), runs::get))
                .hasMessageContaining("had 7 effects");
    }

    @Test
    void keyThatIsNotStored_cannotBeForgotten() {
        try (Application application =
                Application.start(Map.of("idempotent.store", "memory", "idempotent.records.store-keys", "false"))) {
            assertThatThrownBy(() -> TestRecords.forget("vote", "ann")).hasMessageContaining("store-keys=true");
        }
    }

    @Test
    void keyIsForgotten_inAnyFormOfItsValues() {
        try (Application application = start(Desk.class)) {
            Desk desk = application.bean(Desk.class);
            OffsetDateTime at = OffsetDateTime.parse("2026-01-31T08:00+08:00");
            desk.book(new BigDecimal("1.50"), at);
            TestRecords.forget("priced", new BigDecimal("1.50"), at);
            assertThat(desk.book(new BigDecimal("1.50"), at)).isEqualTo(2);
        }
    }
}
