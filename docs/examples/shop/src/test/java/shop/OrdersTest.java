// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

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
        Deliveries.crashBeforeCommit(() -> orders.place("form-1", new OrderForm("ann", "tea", 10)));
        assertEquals(0, ledger.rows("tea"));

        Deliveries.assertOnce(() -> orders.place("form-1", new OrderForm("ann", "tea", 10)), () -> ledger.rows("tea"));
    }

    @Test
    void basket_isOrderedOnce_andAnEqualBasketIsAnotherOrder() {
        basket.add("tea");
        String page = basket.getId();
        long first = orderBasket(page, "1 × tea");
        assertEquals(first, orderBasket(page, "1 × tea"));
        assertThrows(InvalidOrderException.class, () -> orderBasket(basket.getId(), basket.getContents()));
        assertEquals(1, ledger.rows("tea"));

        basket.add("tea");
        assertEquals(first, orderBasket(page, "1 × tea"));
        orderBasket(basket.getId(), basket.getContents());
        assertEquals(2, ledger.rows("tea"));
    }

    @Test
    void articlesThatAreAddedDuringAnOrder_stayInTheBasket() {
        basket.add("tea");
        String page = basket.getId();
        Orders.Receipt slowClick = orders.placeBasket(basket.takeSnapshot(page, "1 × tea"), "ann", "home");
        basket.add("tea");
        basket.add("milk");

        assertEquals(slowClick.order(), orderBasket(page, "1 × tea"));
        basket.subtract(slowClick.basket());
        assertEquals("1 × milk, 1 × tea", basket.getContents());

        orderBasket(basket.getId(), basket.getContents());
        assertEquals(1, ledger.rows("milk"));
        assertEquals(2, ledger.rows("tea"));
    }

    private long orderBasket(String shownId, String shownContents) {
        Orders.Receipt receipt = orders.placeBasket(basket.takeSnapshot(shownId, shownContents), "ann", "home");
        basket.subtract(receipt.basket());
        return receipt.order();
    }

    @Test
    void sameFormWithAnotherAmount_isRejected() {
        orders.place("form-1", new OrderForm("ann", "tea", 1));

        assertThrows(KeyReusedException.class, () -> orders.place("form-1", new OrderForm("ann", "tea", 10)));
        assertEquals(1, ledger.rows("tea"));
    }
}
