// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.locks;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.Idempotent;
import io.idempotent.Recovery;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;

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
