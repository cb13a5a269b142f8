// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

import io.idempotent.IdempotentForm;
import io.idempotent.KeyReusedException;

/** The bean of the Faces forms that have no basket. */
@Named
@RequestScoped
public class Checkout {
    @Inject
    Orders orders;

    @Inject
    OrdersPage ordersPage;

    @Inject
    Customer customer;

    @Inject
    IdempotentForm form;

    private String article;
    private String amount;
    private String message;
    private Long placed;

    public String submit() {
        place();
        return placed == null ? null : ordersPage.confirm(placed);
    }

    public void submitAndStay() {
        place();
        if (placed != null) {
            beginNewOrder();
        }
    }

    private void place() {
        try {
            placed = orders.place(form.submittedId(), OrderForm.parse(customer.getId(), article, amount));
        } catch (RuntimeException failure) {
            message = Messages.describe(failure);
            if (failure instanceof KeyReusedException) {
                beginNewOrder();
            }
        }
    }

    /** The inputs are required, so the second half of a double click cannot order with the new id. */
    private void beginNewOrder() {
        form.renew();
        article = null;
        amount = null;
    }

    public String submitRow(String row) {
        try {
            return ordersPage.confirm(orders.placeRow(form.submittedId(), row, customer.getId()));
        } catch (RuntimeException failure) {
            message = Messages.describe(failure);
            return null;
        }
    }

    public String getArticle() {
        return article;
    }

    public void setArticle(String article) {
        this.article = article;
    }

    public String getAmount() {
        return amount;
    }

    public void setAmount(String amount) {
        this.amount = amount;
    }

    public String getMessage() {
        return message;
    }

    public Long getPlaced() {
        return placed;
    }
}
