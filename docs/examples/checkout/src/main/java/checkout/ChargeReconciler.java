// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.time.Instant;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.Reconciles;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;

/** Asks the provider about a charge in doubt, and books it. The library calls it even if nobody retries. */
@ApplicationScoped
@Reconciles("charge")
public class ChargeReconciler implements Reconciler {
    @Inject
    PaymentProvider provider;

    @Inject
    Bookkeeper bookkeeper;

    @Override
    public Verdict reconcile(DoubtfulAttempt attempt) {
        boolean mayArrive =
                attempt.inDoubtSince().plus(PaymentProvider.LONGEST_DELAY).isAfter(Instant.now());
        Charge charge = provider.findCharge(attempt.childKey("card")).orElse(null);
        if (charge == null) {
            return mayArrive ? Verdict.unknown("not there yet") : Verdict.didNotHappen("never arrived");
        }
        if (charge.status() == Status.PENDING) {
            return Verdict.unknown("pending at the provider");
        }
        // The verdict only stores a result. It does not run the method, and writes none of its rows.
        bookkeeper.book(charge);
        return Verdict.happened(charge, "the provider has it");
    }
}
