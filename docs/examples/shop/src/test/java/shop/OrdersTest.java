// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;
import java.util.Map;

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

    @Inject
    Basket basket;

    @Test
    void orderAndKey_commitTogether() throws Exception {
        Deliveries.crashBeforeCommit(() -> orders.place("form-1", new Orders.Form("tea", BigDecimal.TEN)));
        assertEquals(0, ledger.rows("tea"));

        Deliveries.assertOnce(
                () -> orders.place("form-1", new Orders.Form("tea", BigDecimal.TEN)), () -> ledger.rows("tea"));
    }

    @Test
    void basket_isOrderedOnce_andAnEqualBasketIsAnotherOrder() {
        assertThrows(EmptyBasketException.class, this::orderBasket);
        basket.add("tea");
        long first = orderBasket();
        assertEquals(first, orderBasket());
        assertEquals(1, ledger.rows("tea"));

        basket.add("tea");
        orderBasket();
        assertEquals(2, ledger.rows("tea"));
    }

    @Test
    void articlesThatAreAddedDuringAnOrder_stayInTheBasket() {
        basket.add("tea");
        Orders.Receipt slowClick = orders.placeBasket(basket.takeSnapshot(), "home");
        basket.add("tea");
        basket.add("milk");

        assertEquals(slowClick.order(), orderBasket());
        basket.subtract(slowClick.basket());
        assertEquals(Map.of("tea", 1, "milk", 1), basket.getQuantities());

        orderBasket();
        assertEquals(1, ledger.rows("milk, tea"));
    }

    private long orderBasket() {
        Orders.Receipt receipt = orders.placeBasket(basket.takeSnapshot(), "home");
        basket.subtract(receipt.basket());
        return receipt.order();
    }

    @Test
    void sameFormWithAnotherAmount_isRejected() {
        orders.place("form-1", new Orders.Form("tea", BigDecimal.ONE));

        assertThrows(KeyReusedException.class, () -> orders.place("form-1", new Orders.Form("tea", BigDecimal.TEN)));
        assertEquals(1, ledger.rows("tea"));
    }
}
