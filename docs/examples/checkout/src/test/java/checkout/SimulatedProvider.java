// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;

/**
 * A payment provider with its own books. It does not deduplicate: each request that arrives moves money, whatever its
 * key. The cards "declined" and "slow-declined" are declined, and a card that begins with "slow" is pending at first.
 */
@Alternative
@ApplicationScoped
public class SimulatedProvider implements PaymentProvider {
    /** What happens to a request that moves money. */
    enum Network {
        WORKS,
        LOSES_REQUEST,
        DELAYS_REQUEST,
        LOSES_RESPONSE
    }

    public record ChargeRow(String key, String card, Charge charge) {}

    public record RefundRow(String key, Refund refund) {}

    public record Books(List<ChargeRow> charges, List<RefundRow> refunds) {}

    private List<ChargeRow> charges = new ArrayList<>();
    private List<RefundRow> refunds = new ArrayList<>();
    private final List<Runnable> delayed = new CopyOnWriteArrayList<>();
    private final List<String> callbacks = new ArrayList<>();
    private volatile Network network = Network.WORKS;
    private volatile Runnable beforeResponse = () -> {};
    private volatile boolean slowRefunds;

    @Override
    public Charge charge(String key, String order, int round, long cents, String card) {
        return transmit(() -> addCharge(key, order, round, cents, card));
    }

    @Override
    public Refund refund(String key, String charge, String number, long cents) {
        return transmit(() -> addRefund(key, charge, number, cents));
    }

    @Override
    public synchronized Optional<Charge> findCharge(String key) {
        return charges.stream()
                .filter(row -> row.key().equals(key))
                .map(ChargeRow::charge)
                .findFirst();
    }

    @Override
    public synchronized Optional<Refund> findRefund(String key) {
        return refunds.stream()
                .filter(row -> row.key().equals(key))
                .map(RefundRow::refund)
                .findFirst();
    }

    @Override
    public synchronized Charge getCharge(String id) {
        return charges.stream()
                .map(ChargeRow::charge)
                .filter(charge -> charge.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new ProviderException("The provider has no such charge"));
    }

    @Override
    public synchronized List<Refund> getRefunds(String charge) {
        return refunds.stream()
                .map(RefundRow::refund)
                .filter(refund -> refund.charge().equals(charge))
                .toList();
    }

    private <T> T transmit(Supplier<T> request) {
        Network fate = network;
        Runnable meanwhile = beforeResponse;
        nextRequest(Network.WORKS);
        if (fate == Network.DELAYS_REQUEST) {
            delayed.add(new FutureTask<>(request::get));
        } else if (fate != Network.LOSES_REQUEST) {
            T response = request.get();
            meanwhile.run();
            if (fate == Network.WORKS) {
                return response;
            }
        }
        throw new ProviderException("The connection broke");
    }

    private synchronized Charge addCharge(String key, String order, int round, long cents, String card) {
        Status status = card.startsWith("slow") ? Status.PENDING : decision(card);
        Charge charge = new Charge("C-" + (charges.size() + 1), order, round, cents, status);
        charges.add(new ChargeRow(key, card, charge));
        report(charge);
        if (status == Status.PENDING) {
            // The bank's first try fails, and the provider tries again.
            report(charge.id(), "failed");
        }
        return charge;
    }

    private static Status decision(String card) {
        return card.endsWith("declined") ? Status.DECLINED : Status.PAID;
    }

    private synchronized Refund addRefund(String key, String id, String number, long cents) {
        Charge charge = getCharge(id);
        long left = charge.cents();
        for (Refund earlier : getRefunds(id)) {
            if (earlier.status() != Status.DECLINED) {
                left -= earlier.cents();
            }
        }
        Status accepted = slowRefunds ? Status.PENDING : Status.PAID;
        Refund refund = new Refund(id, number, charge.order(), cents, cents <= left ? accepted : Status.DECLINED);
        refunds.add(new RefundRow(key, refund));
        report(charge);
        return refund;
    }

    private void report(Charge charge) {
        report(
                charge.id(),
                switch (charge.status()) {
                    case PENDING -> "pending";
                    case PAID -> "paid";
                    case DECLINED -> "failed";
                });
    }

    private void report(String charge, String status) {
        callbacks.add(Callbacks.body(charge, status));
    }

    void nextRequest(Network fate) {
        nextRequest(fate, () -> {});
    }

    /** The action runs when the money has moved, and the shop still waits for the response. */
    void nextRequest(Network fate, Runnable action) {
        network = fate;
        beforeResponse = action;
    }

    void setSlowRefunds(boolean slow) {
        slowRefunds = slow;
    }

    void receiveDelayedRequests() {
        while (!delayed.isEmpty()) {
            delayed.remove(0).run();
        }
    }

    synchronized void decidePending() {
        charges.replaceAll(row -> row.charge().status() == Status.PENDING ? decided(row) : row);
        refunds.replaceAll(row -> row.refund().status() == Status.PENDING ? decided(row) : row);
    }

    private ChargeRow decided(ChargeRow row) {
        Charge was = row.charge();
        Charge charge = new Charge(was.id(), was.order(), was.round(), was.cents(), decision(row.card()));
        report(charge);
        return new ChargeRow(row.key(), row.card(), charge);
    }

    private RefundRow decided(RefundRow row) {
        Refund was = row.refund();
        report(getCharge(was.charge()));
        return new RefundRow(row.key(), new Refund(was.charge(), was.number(), was.order(), was.cents(), Status.PAID));
    }

    /** Returns the bodies of all callbacks so far, oldest first. The test decides which of them arrive. */
    synchronized List<String> callbacks() {
        return List.copyOf(callbacks);
    }

    synchronized List<Charge> paidCharges(String order) {
        return charges.stream()
                .map(ChargeRow::charge)
                .filter(charge -> charge.order().equals(order) && charge.status() == Status.PAID)
                .toList();
    }

    synchronized Books books() {
        return new Books(List.copyOf(charges), List.copyOf(refunds));
    }

    synchronized void restart(Books books) {
        charges = new ArrayList<>(books.charges());
        refunds = new ArrayList<>(books.refunds());
        delayed.clear();
        callbacks.clear();
    }
}
