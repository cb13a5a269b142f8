// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

@ApplicationScoped
public class PaymentDesk {
    @Inject
    Ledger ledger;

    @Transactional
    @Idempotent(
            name = "book-payment",
            key = {"#{provider}", "#{payment.id}"},
            payload = {"#{payment.orderNo}", "#{payment.amount}"},
            retention = "P30D")
    public void book(String provider, Payment payment) {
        ledger.add(payment.orderNo(), payment.amount());
    }
}
