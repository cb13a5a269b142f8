// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.math.BigDecimal;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/** The key leaves out the hook, because two hooks can deliver one event. */
@ApplicationScoped
public class SponsorPayments {
    @Inject
    Ledger ledger;

    @Transactional
    @Idempotent(
            name = "github-payment",
            key = {"#{deliveryId}", "#{sponsorship}"},
            payload = "#{cents}")
    public void book(String deliveryId, String sponsorship, int cents) {
        ledger.add(sponsorship, BigDecimal.valueOf(cents, 2));
    }
}
