// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.math.BigDecimal;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/** The key is the invoice, because two events can report its payment. Call this bean only for a paid invoice. */
@ApplicationScoped
public class InvoicePayments {
    @Inject
    Ledger ledger;

    @Transactional
    @Idempotent(name = "invoice-payment", key = "#{invoice}", payload = "#{amount}", retention = "3650d")
    public void book(String invoice, BigDecimal amount) {
        ledger.add(invoice, amount);
    }
}
