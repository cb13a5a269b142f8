// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.Recovery;

/** Charges once in each round. After any failure, the round is blocked until {@link ChargeReconciler} has decided. */
@ApplicationScoped
public class Charges {
    @Inject
    PaymentProvider provider;

    @Inject
    Bookkeeper bookkeeper;

    @Inject
    IdempotencyContext context;

    @Transactional(Transactional.TxType.NOT_SUPPORTED)
    @Idempotent(
            name = "charge",
            key = {"#{order}", "#{round}"},
            payload = "#{cents}",
            recovery = Recovery.RECONCILE,
            childKeys = "card",
            retention = "3650d")
    public Charge charge(String order, int round, long cents, String card) {
        Charge charge = provider.charge(context.childKey("card"), order, round, cents, card);
        bookkeeper.book(charge);
        if (charge.status() == Status.PENDING) {
            // The call stays in doubt, so the reconciler follows it up even if no callback comes.
            context.markNotDone();
        }
        return charge;
    }
}
