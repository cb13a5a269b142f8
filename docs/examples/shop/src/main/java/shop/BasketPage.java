// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

import io.idempotent.OperationInProgressException;

/** The bean of {@code basket.xhtml}. It is request-scoped, so that a second click cannot overwrite its inputs. */
@Named
@RequestScoped
public class BasketPage {
    @Inject
    Orders orders;

    @Inject
    Basket basket;

    private String address;
    private String message;

    public String submit() {
        try {
            Orders.Receipt receipt = orders.placeBasket(basket.takeSnapshot(), address);
            basket.subtract(receipt.basket());
            return "placed?faces-redirect=true&confirmation=" + receipt.order();
        } catch (OperationInProgressException running) {
            message = "Not confirmed yet. Submit this form again to get your confirmation.";
        } catch (EmptyBasketException | OutOfStockException rejected) {
            message = rejected.getMessage();
        }
        return null;
    }

    public String getAddress() {
        return address;
    }

    public void setAddress(String address) {
        this.address = address;
    }

    public String getMessage() {
        return message;
    }
}
