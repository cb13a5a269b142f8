// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;

import io.idempotent.InDoubtException;
import io.idempotent.OperationInProgressException;
import io.idempotent.testkit.TestRecords;

import static org.assertj.core.api.Assertions.assertThat;

/** What happens to two orders: random events, then a quiet time in which everything settles, and then the audit. */
@Dependent
class History {
    private static final int EVENTS = 18;
    private static final long PRICE = 100;
    private static final List<String> ORDERS = List.of("SO-1", "SO-2");
    private static final List<String> CARDS = List.of("visa", "amex", "declined", "slow", "slow-declined");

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
    Reconciliation reconciliation;

    @Inject
    Audit audit;

    private final List<String> steps = new ArrayList<>();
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

        steps.add("nobody retries, and no further callback arrives");
        provider.receiveDelayedRequests();
        provider.decidePending();
        letPass(Duration.ofHours(1));
        reconciliation.run();
        assertThat(reconciliation.inDoubt()).as("no call stays in doubt").isEmpty();
        ORDERS.forEach(audit::check);

        for (String order : ORDERS) {
            pay(order, "visa");
            assertThat(provider.paidCharges(order))
                    .as("a customer with a good card has paid")
                    .isNotEmpty();
            audit.check(order);
        }
    }

    private void randomEvent(String order) {
        switch (random.nextInt(15)) {
            case 0, 1, 2, 3, 4, 5, 6 -> payOrRefund(order);
            case 7, 8 -> withUnreliableLedger(this::anyCallback);
            case 9, 10 -> withUnreliableLedger(() -> step("the reconcilers run", reconciliation::run));
            case 11 -> step("the provider decides what is pending", provider::decidePending);
            case 12 -> letPass(oneOf(List.of(Duration.ofMinutes(11), Duration.ofDays(40))));
            case 13 -> delayedRequestsArriveJustInTime();
            default -> {
                step(
                        "a payment link for " + order + " is declined",
                        () -> provider.charge("link", order, 0, PRICE, "declined"));
                latestCallback();
            }
        }
    }

    /** People mostly pay open orders and refund paid ones, but not always. */
    private void payOrRefund(String order) {
        int percentOfPayments = ledger.payment(order).isPresent() ? 20 : 90;
        if (random.nextInt(100) < percentOfPayments) {
            withTrouble(() -> pay(order, oneOf(CARDS)));
        } else {
            int number = 1 + random.nextInt(REFUNDS.size());
            provider.setSlowRefunds(random.nextInt(4) == 0);
            withTrouble(() -> refund(order, number));
        }
    }

    private void pay(String order, String card) {
        step("pay " + order + " with " + card, () -> {
            Charge charge = checkout.pay(order, card);
            steps.add("  -> " + charge);
            assertThat(charge).as("the customer is told the truth").isEqualTo(provider.getCharge(charge.id()));
            assertThat(charge.order()).isEqualTo(order);
        });
    }

    private void refund(String order, int number) {
        step("refund " + number + " of " + order, () -> {
            Refund refund = checkout.refund(order, "R-" + number, REFUNDS.get(number - 1));
            steps.add("  -> " + refund);
            assertThat(refund).as("the clerk is told the truth").isIn(provider.getRefunds(refund.charge()));
            assertThat(List.of(refund.order(), refund.number())).containsExactly(order, "R-" + number);
        });
    }

    private void withTrouble(Runnable click) {
        SimulatedProvider.Network network = random.nextInt(3) == 0
                ? SimulatedProvider.Network.WORKS
                : oneOf(List.of(SimulatedProvider.Network.values()));
        steps.add("the network " + network);
        provider.nextRequest(network, () -> {
            switch (random.nextInt(4)) {
                case 0 -> beforeTheResponse(click);
                case 1 -> beforeTheResponse(this::latestCallback);
                default -> {}
            }
        });
        withUnreliableLedger(click);
        provider.nextRequest(SimulatedProvider.Network.WORKS);
    }

    /** The event gets its own thread, like a second request. The first one waits, so that their order is fixed. */
    private void beforeTheResponse(Runnable event) {
        steps.add("before the provider responds:");
        CompletableFuture.runAsync(event, task -> new Thread(task).start()).join();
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
        List<String> sent = provider.callbacks();
        deliver(sent.get(sent.size() - 1));
    }

    private void deliver(String callback) {
        String body = Callbacks.withEventId(callback, steps.size());
        step("callback " + body, () -> Callbacks.deliver(callbacks, body));
    }

    private void delayedRequestsArriveJustInTime() {
        TestRecords.letPass(Duration.ofMinutes(8));
        step("eight minutes pass, and the reconcilers run", reconciliation::run);
        step("delayed requests arrive", provider::receiveDelayedRequests);
    }

    /** A delayed request arrives within the provider's longest delay, and so before this time has passed. */
    private void letPass(Duration time) {
        steps.add("delayed requests arrive, and " + time + " passes");
        provider.receiveDelayedRequests();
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
