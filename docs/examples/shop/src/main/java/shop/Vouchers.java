// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;

import io.idempotent.Idempotent;

/** A session bean needs no {@code @Transactional}, because the container begins its transaction. */
@Stateless
public class Vouchers {
    @Inject
    Ledger ledger;

    @Idempotent(name = "redeem-voucher", key = "#{code}", payload = "#{account}")
    public void redeem(String code, String account) {
        ledger.add(account, BigDecimal.TEN);
    }
}
