// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook;

import java.io.IOException;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import org.eclipse.microprofile.faulttolerance.Retry;

/** Needs the priority of Fault Tolerance that microprofile-config.properties sets. */
@ApplicationScoped
public class RetriedOrders {
    @Inject
    Ledger ledger;

    @Inject
    FraudCheck fraudCheck;

    @Retry(maxRetries = 2, retryOn = IOException.class)
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "screen-order", key = "#{order}")
    public void place(String order) throws IOException {
        ledger.add(order);
        fraudCheck.screen(order); // only reads, so it can be repeated
    }
}
