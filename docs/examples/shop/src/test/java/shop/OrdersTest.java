// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;

import jakarta.inject.Inject;

import io.idempotent.KeyReusedException;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.Deliveries;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Runs the shop's beans and its persistence unit without a server. */
@IdempotentTest
class OrdersTest {
    @Inject
    Orders orders;

    @Inject
    Ledger ledger;

    @Test
    void orderAndKey_commitTogether() throws Exception {
        Deliveries.crashBeforeCommit(() -> orders.place("form-1", new Orders.Form("tea", BigDecimal.TEN)));
        assertEquals(0, ledger.rows("tea"));

        Deliveries.assertOnce(
                () -> orders.place("form-1", new Orders.Form("tea", BigDecimal.TEN)), () -> ledger.rows("tea"));
    }

    @Test
    void sameFormWithAnotherAmount_isRejected() {
        orders.place("form-1", new Orders.Form("tea", BigDecimal.ONE));

        assertThrows(KeyReusedException.class, () -> orders.place("form-1", new Orders.Form("tea", BigDecimal.TEN)));
        assertEquals(1, ledger.rows("tea"));
    }
}
