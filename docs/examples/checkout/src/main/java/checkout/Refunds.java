// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.Recovery;

/** Sends each refund once, in the same way as {@link Charges}. */
@ApplicationScoped
public class Refunds {
    @Inject
    PaymentProvider provider;

    @Inject
    Bookkeeper bookkeeper;

    @Inject
    IdempotencyContext context;

    @Transactional(Transactional.TxType.NOT_SUPPORTED)
    @Idempotent(
            name = "refund",
            key = {"#{charge}", "#{number}"},
            payload = "#{cents}",
            recovery = Recovery.RECONCILE,
            childKeys = "refund",
            retention = "3650d")
    public Refund refund(String charge, String number, long cents) {
        Refund refund = provider.refund(context.childKey("refund"), charge, number, cents);
        bookkeeper.book(refund);
        if (refund.status() == Status.PENDING) {
            context.markNotDone();
        }
        return refund;
    }
}
