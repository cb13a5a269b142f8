// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import cookbook.Ledger;
import io.idempotent.Idempotent;

/** Credits a payment to a prepaid account. */
@ApplicationScoped
public class TopUps {
    public record TopUp(String paymentId, String account, long cents) {}

    public record Receipt(UUID number, long cents) {}

    @Inject
    Ledger ledger;

    @Transactional
    @Idempotent(
            name = "top-up",
            key = "#{topUp.paymentId}",
            payload = {"#{topUp.account}", "#{topUp.cents}"},
            retention = "3650d")
    public Receipt credit(TopUp topUp) {
        ledger.add(topUp.account());
        return new Receipt(UUID.randomUUID(), topUp.cents());
    }
}
