// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

@ApplicationScoped
public class Till {
    private final Payments payments;

    Till(Payments payments) {
        this.payments = payments;
    }

    /** Returns the id of the payment. */
    @Transactional
    @Idempotent(name = "pay", key = "#{orderNo}", payload = "#{cents}")
    public long pay(String orderNo, long cents) {
        Payment payment = new Payment();
        payment.orderNo = orderNo;
        payment.cents = cents;
        payments.persist(payment);
        return payment.id;
    }
}
