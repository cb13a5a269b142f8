// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/** Call this bean only for a paid payment. Its key lasts ten years, because a late refund reports the payment again. */
@ApplicationScoped
public class PaymentDesk {
    @Inject
    Ledger ledger;

    @Transactional
    @Idempotent(
            name = "book-payment",
            key = {"#{provider}", "#{payment.id}"},
            payload = {"#{payment.orderNo}", "#{payment.amount}"},
            retention = "3650d")
    public void book(String provider, Payment payment) {
        ledger.add(payment.orderNo(), payment.amount());
    }
}
