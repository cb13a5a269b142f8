// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.keys;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import jakarta.enterprise.context.ApplicationScoped;

import io.idempotent.Idempotency;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.Reconciles;
import io.idempotent.Recovery;
import io.idempotent.Refusal;
import io.idempotent.calls.CheckedBusinessException;
import io.idempotent.calls.StoreKind;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static io.idempotent.testkit.Callers.asGuest;
import static io.idempotent.testkit.Callers.asUser;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/** A stored result goes back only to the caller for whom it was made. */
class CallerRuleTest {
    /** Loses the reply of a charge that has taken effect. */
    @ApplicationScoped
    static class Charges {
        @Idempotent(name = "lost-charge", key = "#{order}", recovery = Recovery.RECONCILE)
        String charge(String order) {
            throw new IllegalStateException("The reply is lost");
        }
    }

    @ApplicationScoped
    @Reconciles("lost-charge")
    static class Provider implements Reconciler {
        @Override
        public Verdict reconcile(DoubtfulAttempt attempt) {
            return Verdict.happened("receipt", "the provider has the charge");
        }
    }

    @ParameterizedTest
    @EnumSource
    void anotherCaller_isRejected_andTheMethodDoesNotRun(StoreKind kind) throws Exception {
        try (StoreKind.Deployed deployed = kind.deploy(Expenses.class)) {
            assertOnlyAnnGetsHerResult(deployed.bean(Expenses.class));
        }
    }

    @Test
    void anotherCaller_isRejected_ifOutcomesAreEncrypted() throws Exception {
        Map<String, String> settings = Map.of("idempotent.encryption.keys", "a:" + "A".repeat(43) + "=");
        try (StoreKind.Deployed deployed = StoreKind.SQL.deploy(settings, Expenses.class)) {
            assertOnlyAnnGetsHerResult(deployed.bean(Expenses.class));
        }
    }

    private static void assertOnlyAnnGetsHerResult(Expenses expenses) throws Exception {
        String first = asUser("ann", () -> expenses.submit("1"));

        assertNotAllowed(() -> asUser("bob", () -> expenses.submit("1")));
        assertNotAllowed(() -> asGuest(() -> expenses.submit("1")));
        assertThat(asUser("ann", () -> expenses.submit("1"))).isEqualTo(first);
        assertThat(expenses.submit("1")).as("a job").isEqualTo(first);
        assertThat(expenses.runs()).isOne();
        assertThat(asUser("bob", () -> expenses.submit("2"))).isNotEqualTo(first);
    }

    @Test
    void resultWithoutAUser_andASharedOne_goToEveryCaller() throws Exception {
        try (StoreKind.Deployed deployed = StoreKind.MEMORY.deploy(Expenses.class)) {
            Expenses expenses = deployed.bean(Expenses.class);
            String ofJob = expenses.submit("1");
            String ofTeam = asUser("ann", () -> expenses.submitForTheTeam("1"));

            assertThat(List.of(asUser("bob", () -> expenses.submit("1")), asGuest(() -> expenses.submit("1"))))
                    .containsOnly(ofJob);
            assertThat(asUser("bob", () -> expenses.submitForTheTeam("1"))).isEqualTo(ofTeam);
            assertThat(asGuest(() -> expenses.submitForTheTeam("1"))).isEqualTo(ofTeam);
            assertThat(expenses.runs()).isEqualTo(2);
        }
    }

    @Test
    void voidMethodAndLock_compareNoCallers() throws Exception {
        try (StoreKind.Deployed deployed = StoreKind.MEMORY.deploy(Expenses.class)) {
            Expenses expenses = deployed.bean(Expenses.class);
            Callable<String> booking = () -> {
                expenses.book("1");
                return "booked";
            };

            assertThat(List.of(asUser("ann", booking), asUser("bob", booking), asGuest(booking)))
                    .containsOnly("booked");
            assertThat(expenses.runs()).isOne();
            assertThat(List.of(asUser("ann", () -> expenses.edit("1")), asUser("bob", () -> expenses.edit("1"))))
                    .containsExactly("receipt 2", "receipt 3");
        }
    }

    @Test
    void replayedException_andAnAsynchronousResult_belongToTheirCaller() throws Exception {
        try (StoreKind.Deployed deployed = StoreKind.MEMORY.deploy(Expenses.class)) {
            Expenses expenses = deployed.bean(Expenses.class);
            Callable<String> later =
                    () -> expenses.submitLater("1").toCompletableFuture().get();
            Callable<String> declining = () -> {
                expenses.decline("1");
                return "accepted";
            };
            assertThatThrownBy(() -> asUser("ann", declining)).isInstanceOf(CheckedBusinessException.class);
            String first = asUser("ann", later);

            assertNotAllowed(() -> asUser("bob", declining));
            assertThatThrownBy(() -> asUser("ann", declining)).hasMessage("receipt 1");
            assertThatThrownBy(() -> asUser("bob", later))
                    .cause()
                    .hasFieldOrPropertyWithValue("refusal", Refusal.NOT_ALLOWED);
            assertThat(asUser("ann", later)).isEqualTo(first);
        }
    }

    @Test
    void plainApi_followsTheSameRule() throws Exception {
        try (StoreKind.Deployed deployed = StoreKind.MEMORY.deploy(Expenses.class)) {
            Idempotency idempotency = deployed.bean(Idempotency.class);
            IdempotentOperation<String> own = idempotency
                    .operation("own", String.class)
                    .recovery(Recovery.RETRY)
                    .build();
            IdempotentOperation<String> shared = idempotency
                    .operation("shared", String.class)
                    .recovery(Recovery.RETRY)
                    .shared()
                    .build();
            asUser("ann", () -> own.key("1").call(() -> "ann's"));
            asUser("ann", () -> shared.key("1").call(() -> "ann's"));

            assertNotAllowed(() -> asUser("bob", () -> own.key("1").call(() -> "bob's")));
            assertThat(asUser("bob", () -> shared.key("1").call(() -> "bob's"))).isEqualTo("ann's");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SQL", "TIERED"})
    void reconciledResult_keepsTheCallerOfTheInterruptedCall(StoreKind kind) throws Exception {
        Map<String, String> settings = Map.of("idempotent.reconcile.interval", "200ms");
        try (StoreKind.Deployed deployed = kind.deploy(settings, Charges.class, Provider.class)) {
            Callable<String> charge = () -> deployed.bean(Charges.class).charge("1");
            assertThatThrownBy(() -> asUser("ann", charge)).hasMessage("The reply is lost");
            Eventually.holds(Duration.ofMinutes(1), () -> catchThrowable(charge::call) == null);

            assertNotAllowed(() -> asUser("bob", charge));
            assertThat(asUser("ann", charge)).isEqualTo("receipt");
        }
    }

    @Test
    void rejection_logsItsRemedy_withoutTheKeyOrAName() throws Exception {
        try (StoreKind.Deployed deployed = StoreKind.SQL.deploy(Expenses.class);
                LogBook log = LogBook.open()) {
            Expenses expenses = deployed.bean(Expenses.class);
            asUser("annabel", () -> expenses.submit("E-4711"));

            assertNotAllowed(() -> asUser("bobby", () -> expenses.submit("E-4711")));

            assertThat(log.warnings())
                    .singleElement()
                    .asString()
                    .contains("IDEMPOTENT-886", "shared = true", "includePrincipal = true", ":380", "only a status")
                    .doesNotContain("annabel", "bobby", "E-4711", "anonymous = ALLOW");
            assertThat(deployed.application().text("SELECT UTF8TOSTRING(result) FROM idempotency_reservation"))
                    .contains("receipt")
                    .doesNotContain("annabel");
        }
    }

    private static void assertNotAllowed(ThrowingCallable call) {
        assertThatThrownBy(call).hasFieldOrPropertyWithValue("refusal", Refusal.NOT_ALLOWED);
    }
}
