// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.util.List;

import jakarta.inject.Inject;

import io.idempotent.junit.IdempotentTest;

/** The tests that extend this class run the shop's beans against the simulated provider. */
@IdempotentTest(
        include = SimulatedProvider.class,
        exclude = HttpPaymentProvider.class,
        settings = "provider.callback-secret=" + Callbacks.SECRET)
abstract class WithSimulatedProvider {
    @Inject
    SimulatedProvider provider;

    @Inject
    Orders orders;

    @Inject
    Checkout checkout;

    @Inject
    Ledger ledger;

    @Inject
    CallbackResource callbacks;

    List<Long> booked(String order) {
        return ledger.entries(order).stream().map(LedgerEntry::getCents).toList();
    }
}
