// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.math.BigDecimal;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/** The key is the PaymentIntent, because Stripe can create two events for one payment. */
@ApplicationScoped
public class StripePayments {
    @Inject
    Ledger ledger;

    @Transactional
    @Idempotent(
            name = "stripe-payment",
            key = "#{intent}",
            payload = {"#{minorUnits}", "#{currency}"},
            retention = "3650d")
    public void book(String intent, long minorUnits, String currency) {
        ledger.add(intent + "-" + currency, BigDecimal.valueOf(minorUnits));
    }
}
