// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import java.io.IOException;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.Recovery;

/** A webhook's resource method calls this bean when an order is packed. */
@ApplicationScoped
public class Pickups {
    @Inject
    Carrier carrier;

    @Inject
    IdempotencyContext context;

    @Transactional(TxType.NOT_SUPPORTED)
    @Idempotent(
            name = "order-pickup",
            key = "#{order}",
            recovery = Recovery.RECONCILE,
            childKeys = "pickup",
            acknowledgeInDoubt = 202)
    public void orderPickup(String order) throws IOException {
        carrier.orderPickup(context.childKey("pickup"), order);
    }
}
