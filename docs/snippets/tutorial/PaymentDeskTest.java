// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import static org.junit.jupiter.api.Assertions.*;

import java.math.BigDecimal;
import java.time.Duration;

import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.*;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

@IdempotentTest
class PaymentDeskTest {
    @Inject PaymentDesk desk;
    @Inject Ledger ledger;
    Payment payment = new Payment("P-1", "SO-7", BigDecimal.TEN);

    @Test
    void isSafeToRetry() throws Exception {
        Retries.assertSafe(() -> desk.book("acme", payment), () -> ledger.rows("SO-7"));
    }

    @Test
    void afterTheRetention_itIsANewPayment() {
        desk.book("acme", payment);
        TestRecords.letPass(Duration.ofDays(3651));
        desk.book("acme", payment);
        assertEquals(2, ledger.rows("SO-7"));
    }
}
