// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

/**
 * The bean of {@code basket.xhtml}. It is request-scoped, so that a second click cannot overwrite its inputs.
 *
 * <p>Do not make it {@code @ConversationScoped} either. CDI lets only one request at a time use a conversation, so the
 * second request of a double click can fail. The order is placed, but the customer sees an error.
 */
@Named
@RequestScoped
public class BasketPage {
    @Inject
    Orders orders;

    @Inject
    OrdersPage ordersPage;

    @Inject
    Customer customer;

    @Inject
    Basket basket;

    private String shownId;
    private String shownContents;
    private String address = "";
    private String message;

    public String submit() {
        try {
            Basket.Snapshot snapshot = basket.takeSnapshot(shownId, shownContents);
            Orders.Receipt receipt = orders.placeBasket(snapshot, customer.getId(), address);
            basket.subtract(receipt.basket());
            if (receipt.isFor(shownContents, address)) {
                return ordersPage.confirm(receipt.order());
            }
            message = "That basket was already ordered, with other articles or another address. Order "
                    + receipt.order() + " stands unchanged.";
        } catch (RuntimeException failure) {
            message = Messages.describe(failure);
        }
        return null;
    }

    /** Redirects, so that a reload does not add the article again. */
    public String add(String article) {
        basket.add(article);
        return "basket?faces-redirect=true";
    }

    /** The page renders the current basket into its hidden fields, and posts back what it has shown. */
    public String getBasketId() {
        return basket.getId();
    }

    public void setBasketId(String shownId) {
        this.shownId = shownId;
    }

    public String getContents() {
        return basket.getContents();
    }

    public void setContents(String shownContents) {
        this.shownContents = shownContents;
    }

    public String getAddress() {
        return address;
    }

    public void setAddress(String address) {
        this.address = address.strip();
    }

    public String getMessage() {
        return message;
    }
}
