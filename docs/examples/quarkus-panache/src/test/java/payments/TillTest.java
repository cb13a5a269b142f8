// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.KeyReusedException;
import io.idempotent.testkit.Deliveries;
import io.idempotent.testkit.Retries;
import io.idempotent.testkit.TestRecords;
import io.quarkus.test.junit.QuarkusTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

@QuarkusTest
class TillTest {
    @Inject
    Till till;

    @Inject
    Payments payments;

    @BeforeEach
    void forgetKeys() {
        TestRecords.forgetAll();
    }

    @BeforeEach
    @Transactional
    void deletePayments() {
        payments.deleteAll();
    }

    @Test
    void payment_isSafeToRetry() throws Exception {
        Retries.assertSafe(() -> till.pay("SO-7", 500), payments::count);
    }

    @Test
    void paymentAndKey_commitTogether() throws Exception {
        Deliveries.crashBeforeCommit(() -> till.pay("SO-7", 500));
        assertEquals(0, payments.count());

        Deliveries.assertOnce(() -> till.pay("SO-7", 500), payments::count);
    }

    @Test
    void sameOrderWithAnotherAmount_isRejected() {
        till.pay("SO-7", 500);

        assertThrows(KeyReusedException.class, () -> till.pay("SO-7", 900));
        assertEquals(1, payments.count());
    }
}
