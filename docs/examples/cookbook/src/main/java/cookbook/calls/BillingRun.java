// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import java.sql.SQLException;
import java.time.YearMonth;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import cookbook.Ledger;

/** Derives the key's revision from the application's own rows, so that only a committed cancellation changes it. */
@ApplicationScoped
public class BillingRun {
    @Inject
    Billing billing;

    @Inject
    Ledger ledger;

    public void run(String subscription, YearMonth month) throws SQLException {
        int revision = 1 + ledger.rows("cancellation " + subscription + " " + month);
        billing.bill(subscription, month, revision);
    }
}
