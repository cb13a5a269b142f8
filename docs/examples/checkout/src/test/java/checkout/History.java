// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;

import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;

import checkout.SimulatedProvider.Intent;
import checkout.SimulatedProvider.RefundRow;
import io.idempotent.InDoubtException;
import io.idempotent.OperationInProgressException;
import io.idempotent.testkit.TestRecords;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/**
 * What happens to two orders: random events, then a quiet time in which the reconcilers run, and then the audit.
 *
 * <p>At the end, the ledger must equal the provider's, no order may be charged twice, and a good card must be able to
 * pay unless the order waits for a bank.
 */
@Dependent
class History {
    static final String PAID_IS_FINAL = "a paid order is not charged";
    static final String CHALLENGE_STAYS = "a click on pay cancels no challenge";

    private static final int EVENTS = 24;
    private static final long PRICE = 100;
    private static final List<String> ORDERS = List.of("SO-1", "SO-2");
    private static final List<String> CARDS =
            List.of("visa", "amex", "declined", "invalid", "secure", "secure", "slow", "slow-declined", "transfer");

    /** Both orders use these refunds, numbered from 1. Together they exceed the price. */
    private static final List<Long> REFUNDS = List.of(20L, 20L, 70L);

    @Inject
    Orders orders;

    @Inject
    Checkout checkout;

    @Inject
    Ledger ledger;

    @Inject
    CallbackResource callbacks;

    @Inject
    SimulatedProvider provider;

    @Inject
    ProviderServer remote;

    @Inject
    Reconciliation reconciliation;

    @Inject
    Audit audit;

    private final List<String> steps = new CopyOnWriteArrayList<>();
    private final Random random = new Random();

    private interface Action {
        void run() throws Exception;
    }

    List<String> steps() {
        return steps;
    }

    void play(long seed) throws Exception {
        // Neighbouring seeds would begin with almost equal numbers.
        random.setSeed(new Random(seed).nextLong());
        ORDERS.forEach(order -> orders.place(order, PRICE));
        for (int i = 0; i < EVENTS; i++) {
            randomEvent(oneOf(ORDERS));
        }

        steps.add("nobody retries or ends a challenge, no bank decides, and no further callback arrives");
        letPass(Duration.ofHours(1));
        reconciliation.run();
        ORDERS.forEach(audit::check);
        audit.checkInDoubt(reconciliation.inDoubt());

        // An error that the provider has stored blocks its round until the key expires.
        letPass(ProviderKeys.RETENTION);
        for (String order : ORDERS) {
            pay(order, "visa");
            assertThat(provider.intents(order))
                    .as("a customer with a good card has paid, or waits for a bank")
                    .anyMatch(intent -> intent.isPaid() || intent.waitsForBank());
            payInOldTabs(order);
            audit.check(order);
        }

        letPass(Duration.ofDays(40));
        for (String order : ORDERS) {
            retryFailedRefunds(order);
            audit.check(order);
        }
    }

    /** The ledger has no row for a failed refund, so only the record of its call stops a late retry. */
    private void retryFailedRefunds(String order) {
        for (Intent paid : provider.paidCharges(order)) {
            for (RefundRow refund : provider.refunds(paid.id())) {
                if (refund.status().equals("failed")) {
                    step(
                            "a late retry of the failed refund " + refund.number(),
                            () -> checkout.refund(order, refund.number(), refund.cents()));
                }
            }
        }
    }

    private void randomEvent(String order) {
        switch (random.nextInt(24)) {
            case 0, 1 -> withUnreliableLedger(this::anyCallback);
            case 2, 3, 4 -> withUnreliableLedger(() -> step("the reconcilers run", reconciliation::run));
            case 5, 6 -> banksDecide();
            case 7 -> letPass(oneOf(List.of(Duration.ofMinutes(11), Duration.ofMinutes(31), Duration.ofDays(40))));
            case 8 -> delayedRequestsArriveJustInTime();
            case 9 -> payByLink(order, oneOf(List.of("visa", "declined")));
            case 10 -> refundInDashboard(order);
            case 11, 12, 13 -> actInTheBrowser(order);
            default -> payOrRefund(order);
        }
    }

    private void banksDecide() {
        String status = oneOf(List.of("succeeded", "failed"));
        steps.add("the banks decide their payments, and pending refunds have " + status);
        provider.endBankPayments();
        provider.endPendingRefunds(status);
    }

    /** Only the callback reports this money, so it is not lost. */
    private void payByLink(String order, String card) {
        step("a payment link for " + order + " gets " + card, () -> provider.payByLink(order, PRICE, card));
        latestCallback();
    }

    /** The ledger gets a decline that belongs to no round of the shop. */
    private void cancelLink(String order) {
        step(
                "a payment link for " + order + " is declined, and then cancelled",
                () -> provider.setStatus(provider.payByLink(order, PRICE, "declined"), "canceled"));
        latestCallback();
    }

    private void refundInDashboard(String order) {
        for (Intent paid : provider.paidCharges(order)) {
            provider.setSlowRefunds(false);
            step("a clerk refunds " + paid.id() + " in the dashboard", () -> provider.refundInDashboard(paid.id(), 5));
            latestCallback();
        }
    }

    /** A challenge for which none of this happens is abandoned. */
    private void actInTheBrowser(String order) {
        switch (random.nextInt(4)) {
            case 0 -> step("challenges of " + order + " succeed", () -> provider.endChallenges(order, "succeeded"));
            case 1 ->
                step("challenges of " + order + " fail", () -> provider.endChallenges(order, SimulatedProvider.FAILED));
            case 2 -> payInOldTabs(order);
            default -> {
                int round = ledger.lastDeclinedRound(order) + 1;
                withTrouble(
                        order,
                        () -> step("cancel " + order, () -> checkReported(order, checkout.cancel(order, round))));
            }
        }
    }

    private void payInOldTabs(String order) {
        step("the customer pays " + order + " in old tabs", () -> provider.payInOldTabs(order));
    }

    /** People mostly pay open orders and refund paid ones, but not always. */
    private void payOrRefund(String order) {
        int percentOfPayments = ledger.payment(order).isPresent() ? 20 : 90;
        if (random.nextInt(100) < percentOfPayments) {
            withTrouble(order, () -> pay(order, oneOf(CARDS)));
        } else {
            int number = 1 + random.nextInt(REFUNDS.size());
            provider.setSlowRefunds(random.nextInt(4) == 0);
            withTrouble(order, () -> refund(order, number));
        }
    }

    private void pay(String order, String card) {
        boolean wasPaid = ledger.payment(order).isPresent();
        int charges = provider.intents(order).size();
        List<Intent> challenges = provider.challenges(order);
        step("pay " + order + " with " + card, () -> checkReported(order, checkout.pay(order, card)));
        assertThat(provider.challenges(order).containsAll(challenges))
                .as(CHALLENGE_STAYS)
                .isTrue();
        if (wasPaid) {
            assertThat(provider.intents(order))
                    .map(Intent::id)
                    .as(PAID_IS_FINAL)
                    .hasSize(charges);
        }
    }

    private void checkReported(String order, Charge charge) {
        steps.add("  -> " + charge.id() + " is " + charge.status());
        Status actual = statusOf(provider.intent(charge.id()).map(Intent::status));
        assertThat(charge.status()).as("the customer is told the truth").isEqualTo(actual);
        assertThat(charge).extracting(Charge::order, Charge::cents).containsExactly(order, PRICE);
    }

    private void refund(String order, int number) {
        step("refund " + number + " of " + order, () -> {
            Refund refund = checkout.refund(order, "R-" + number, REFUNDS.get(number - 1));
            steps.add("  -> " + refund.status());
            Status actual = statusOf(provider.refunds(refund.charge()).stream()
                    .filter(row -> row.number().equals(refund.number()))
                    .map(RefundRow::status)
                    .findFirst());
            assertThat(refund.status()).as("the clerk is told the truth").isEqualTo(actual);
            assertThat(List.of(refund.order(), refund.number())).containsExactly(order, "R-" + number);
        });
    }

    /** The provider has no status for a request that it has rejected. */
    private static Status statusOf(Optional<String> providersStatus) {
        return switch (providersStatus.orElse("rejected")) {
            case "succeeded" -> Status.PAID;
            case "requires_action", "processing", "pending" -> Status.PENDING;
            default -> Status.DECLINED;
        };
    }

    private void withTrouble(String order, Runnable click) {
        var meanwhile = new FutureTask<>(() -> beforeTheResponse(order, click), null);
        remote.nextRequest(anyFault(), meanwhile);
        withUnreliableLedger(click);
        remote.nextRequest(Fault.NONE);
        if (meanwhile.isDone()) {
            // An assertion that fails on the provider's thread must fail the history, too.
            assertDoesNotThrow(() -> meanwhile.get());
        }
    }

    /** The event has its own thread, like a second request. The first one waits, so that their order is fixed. */
    private void beforeTheResponse(String order, Runnable click) {
        steps.add("  the shop waits for the response");
        switch (random.nextInt(5)) {
            case 0 -> click.run();
            case 1 -> latestCallback();
            // This fault hits the request that cancels a failed charge.
            case 2 -> remote.nextRequest(anyFault());
            case 3 -> {
                cancelLink(order);
                click.run();
            }
            default -> {}
        }
    }

    private Fault anyFault() {
        Fault fault = random.nextBoolean() ? Fault.NONE : oneOf(List.of(Fault.values()));
        steps.add("the next request's fault is " + fault);
        return fault;
    }

    private void withUnreliableLedger(Runnable event) {
        if (random.nextInt(6) == 0) {
            steps.add("the ledger cannot be written during the next step");
            LedgerOutage.setActive(true);
        }
        try {
            event.run();
        } finally {
            LedgerOutage.setActive(false);
        }
    }

    /** Picking at random repeats some callbacks, loses others, and changes their order. */
    private void anyCallback() {
        if (!provider.callbacks().isEmpty()) {
            deliver(oneOf(provider.callbacks()));
        }
    }

    private void latestCallback() {
        if (!provider.callbacks().isEmpty()) {
            deliver(provider.latestCallback());
        }
    }

    private void deliver(String callback) {
        String body = Callbacks.withEventId(callback, steps.size());
        step("callback " + body, () -> Callbacks.deliver(callbacks, body));
    }

    private void delayedRequestsArriveJustInTime() {
        advanceClocks(Duration.ofMinutes(8));
        step("eight minutes pass, and the reconcilers run", reconciliation::run);
        step("delayed requests arrive", remote::completeDelayedRequests);
    }

    /** A delayed request arrives within the provider's longest delay, and so before this time has passed. */
    private void letPass(Duration time) {
        steps.add("delayed requests arrive, and " + time + " passes");
        remote.completeDelayedRequests();
        advanceClocks(time);
    }

    private void advanceClocks(Duration time) {
        provider.letPass(time);
        TestRecords.letPass(time);
    }

    private void step(String description, Action action) {
        steps.add(description);
        try {
            action.run();
        } catch (ProviderException | InDoubtException | OperationInProgressException | RejectedException expected) {
            steps.add("  -> " + expected.getClass().getSimpleName());
        } catch (Exception failure) {
            if (!LedgerOutage.isActive()) {
                throw new AssertionError("Unexpected " + failure, failure);
            }
            steps.add("  -> the write fails");
        }
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
