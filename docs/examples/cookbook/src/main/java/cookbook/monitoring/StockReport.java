// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.monitoring;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import cookbook.Ledger;
import io.idempotent.Idempotent;

/** A job that each node's timer calls. */
@ApplicationScoped
public class StockReport {
    @Inject
    Ledger ledger;

    @Transactional
    @Idempotent(name = "hourly-stock-report", period = "1h")
    public void write() {
        ledger.add("stock report");
    }
}
