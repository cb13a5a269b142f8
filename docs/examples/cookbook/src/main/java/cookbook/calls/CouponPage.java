// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.AlreadySucceededException;

/** Chooses the message that the customer sees. */
@ApplicationScoped
public class CouponPage {
    @Inject
    Coupons coupons;

    public String submit(String code) {
        try {
            coupons.redeem(code);
            return "Your coupon is redeemed.";
        } catch (AlreadySucceededException duplicate) {
            return "This coupon was already redeemed.";
        }
    }
}
