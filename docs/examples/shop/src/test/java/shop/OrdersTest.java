// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;
import java.util.List;

import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;

import io.idempotent.KeyReusedException;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.Deliveries;
import org.junit.jupiter.api.Test;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Runs the shop's beans and its persistence unit without a server. */
@IdempotentTest
class OrdersTest {
    @Inject
    Orders orders;

    @Inject
    Ledger ledger;

    @Inject
    Basket basket;

    @Inject
    UserTransaction transaction;

    @Test
    void orderAndKey_commitTogether() throws Exception {
        Deliveries.crashBeforeCommit(() -> orders.place("form-1", new Orders.Form("tea", BigDecimal.TEN)));
        assertEquals(0, ledger.rows("tea"));

        Deliveries.assertOnce(
                () -> orders.place("form-1", new Orders.Form("tea", BigDecimal.TEN)), () -> ledger.rows("tea"));
    }

    @Test
    void basket_getsItsArticlesBack_afterATransactionTimeout() throws Exception {
        basket.add("tea");
        transaction.setTransactionTimeout(1);
        transaction.begin();
        try {
            assertEquals(List.of("tea"), basket.take());

            await().pollInSameThread().untilAsserted(() -> assertEquals(List.of("tea"), basket.getArticles()));
        } finally {
            transaction.setTransactionTimeout(0);
            transaction.rollback();
        }
    }

    @Test
    void sameFormWithAnotherAmount_isRejected() {
        orders.place("form-1", new Orders.Form("tea", BigDecimal.ONE));

        assertThrows(KeyReusedException.class, () -> orders.place("form-1", new Orders.Form("tea", BigDecimal.TEN)));
        assertEquals(1, ledger.rows("tea"));
    }
}
