// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import java.time.YearMonth;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import cookbook.Ledger;
import io.idempotent.Idempotent;

/** Bills a subscription once a month, and again after each cancellation. */
@ApplicationScoped
public class Billing {
    @Inject
    Ledger ledger;

    @Transactional
    @Idempotent(
            name = "bill",
            key = {"#{subscription}", "#{month}", "#{revision}"},
            retention = "400d")
    public void bill(String subscription, YearMonth month, int revision) {
        ledger.add("invoice " + subscription + " " + month);
    }

    /** A retried cancellation names the same revision, so it cannot cancel the next invoice. */
    @Transactional
    @Idempotent(
            name = "cancel-invoice",
            key = {"#{subscription}", "#{month}", "#{revision}"},
            retention = "400d")
    public void cancel(String subscription, YearMonth month, int revision) {
        ledger.add("cancellation " + subscription + " " + month);
    }
}
