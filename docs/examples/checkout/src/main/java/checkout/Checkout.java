// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/**
 * Pays and refunds orders. All checks are here, before the idempotent methods, because an exception in one of those
 * would leave the call in doubt.
 */
@ApplicationScoped
public class Checkout {
    @Inject
    Orders orders;

    @Inject
    Ledger ledger;

    @Inject
    Charges charges;

    @Inject
    Refunds refunds;

    public Charge pay(String order, String card) {
        long cents = orders.get(order).cents();
        Optional<Charge> paid = ledger.payment(order);
        if (paid.isPresent()) {
            return paid.get();
        }
        // Only a booked decline changes the key. Until then, every click and every card is a duplicate.
        int round = ledger.lastDeclinedRound(order) + 1;
        return charges.charge(order, round, cents, card);
    }

    /** The caller numbers the refunds of an order, and sends the same number on a retry. */
    public Refund refund(String order, String number, long cents) {
        // The provider checks the sum of the refunds, because the ledger lacks those that are running or in doubt.
        if (cents > orders.get(order).cents()) {
            throw new RejectedException(422, "The refund exceeds the order's price. Send a smaller amount.");
        }
        Charge paid = ledger.payment(order)
                .orElseThrow(() -> new RejectedException(409, "The order is not paid, so there is nothing to refund."));
        return refunds.refund(paid.id(), number, cents);
    }
}
