// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.ejb.EJB;

import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.Retries;
import org.junit.jupiter.api.Test;

@IdempotentTest(
        settings = {"idempotent-junit.ejbs=true", "idempotent-junit.jpa=eclipselink"},
        exclude = StockSchedule.class)
class VouchersTest {
    @EJB
    Vouchers vouchers;

    @Test
    void isSafeToRetry(Ledger ledger) throws Exception {
        Retries.assertSafe(() -> vouchers.redeem("V-1", "ann"), () -> ledger.rows("ann"));
    }
}
