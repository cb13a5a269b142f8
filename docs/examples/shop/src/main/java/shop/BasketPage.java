// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.Serializable;

import jakarta.faces.view.ViewScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

import io.idempotent.OperationInProgressException;

/** The bean of {@code basket.xhtml}. It can be view-scoped, because the basket has the key. */
@Named
@ViewScoped
@SuppressWarnings("serial") // The injected fields contain the container's serializable proxies.
public class BasketPage implements Serializable {
    private static final long serialVersionUID = 1L;

    @Inject
    Orders orders;

    @Inject
    Basket basket;

    private String message;

    public String submit() {
        try {
            Orders.Receipt receipt = orders.placeBasket(basket.takeSnapshot());
            basket.subtract(receipt.basket());
            return "placed?faces-redirect=true&confirmation=" + receipt.order();
        } catch (OperationInProgressException running) {
            message = "Not confirmed yet. Submit this form again to get your confirmation.";
        } catch (EmptyBasketException | OutOfStockException rejected) {
            message = rejected.getMessage();
        }
        return null;
    }

    public String getMessage() {
        return message;
    }
}
