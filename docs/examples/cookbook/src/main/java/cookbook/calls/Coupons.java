// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import cookbook.Ledger;
import io.idempotent.Idempotent;
import io.idempotent.WhenSucceeded;

@ApplicationScoped
public class Coupons {
    @Inject
    Ledger ledger;

    @Transactional
    @Idempotent(name = "redeem-coupon", key = "#{code}", whenSucceeded = WhenSucceeded.REJECT, retention = "3650d")
    public void redeem(String code) {
        ledger.add(code);
    }
}
