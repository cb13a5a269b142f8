// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.monitoring;

import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import cookbook.Ledger;
import io.idempotent.Idempotent;

@ApplicationScoped
public class Vouchers {
    @Inject
    Ledger ledger;

    /** Returns the voucher's code. */
    @Transactional
    @Idempotent(name = "welcome-voucher", key = "#{email}")
    public String issue(String email) {
        ledger.add("voucher for " + email);
        return UUID.randomUUID().toString();
    }
}
