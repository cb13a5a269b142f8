// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.locks;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.Idempotent;
import io.idempotent.Recovery;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;

/**
 * Uploads the price list on one node at a time. This method has no transaction, so its lock ends when it returns or
 * throws. After a timeout, the lock stays until its lease expires, because the remote work may still be going on.
 */
@ApplicationScoped
public class PriceList {
    @Inject
    Warehouse warehouse;

    @Idempotent(
            name = "upload-prices",
            key = "prices",
            whenSucceeded = WhenSucceeded.RUN_AGAIN,
            whenInProgress = WhenInProgress.SKIP,
            recovery = Recovery.RETRY)
    public void upload() {
        warehouse.send("prices");
    }
}
