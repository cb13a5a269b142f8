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

/**
 * A webhook's resource method calls this bean when an order is packed.
 *
 * <p>If the carrier's response is lost, the first delivery fails with the carrier's exception. A redelivery gets
 * {@code InDoubtException}, and if the resource method does not catch that, the sender gets 202 without a body. Inside
 * another idempotent call, the exception is not acknowledged, because it fails that outer call, too.
 */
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
