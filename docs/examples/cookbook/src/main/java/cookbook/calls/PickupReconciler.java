// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.Reconciles;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;

/** Never releases a key, because the sender has got 202 and will not deliver the event again. */
@ApplicationScoped
@Reconciles("order-pickup")
public class PickupReconciler implements Reconciler {
    @Inject
    Carrier carrier;

    @Override
    public Verdict reconcile(DoubtfulAttempt attempt) {
        boolean isOrdered = carrier.references().contains(attempt.childKey("pickup"));
        return isOrdered ? Verdict.happened(null, "the carrier has it") : Verdict.unknown("not at the carrier");
    }
}
