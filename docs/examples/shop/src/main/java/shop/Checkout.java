// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

import io.idempotent.IdempotentForm;
import io.idempotent.KeyReusedException;

/**
 * The bean of the Faces forms that have no basket.
 *
 * <p>A Faces page does not get the script {@code form.js} from an Ajax response. If your form first appears in one, add
 * {@code <h:outputScript library="idempotent" name="form.js"/>}, or each redraw must execute the hidden field.
 *
 * <p>{@code pt:action} replaces the whole URL that Faces generates, so its parameters and its {@code ;jsessionid} are
 * lost. Write each parameter that the request needs into {@code pt:action}, and track sessions with a cookie.
 *
 * <p>In PrimeFaces, an Ajax button needs {@code process="@form" update="@form"}. Also set
 * {@code disableOnAjax="false"}, or the button can stay disabled after a lost response, and the customer cannot retry
 * without a reload.
 *
 * <p>If one form both creates and edits an entity, call the idempotent method only for a creation. A second edit on the
 * same page has the first edit's id, and would get {@code KeyReusedException}. Submit the entity's id with the form,
 * and load the entity in each request. Otherwise an edit looks like a creation, because a request-scoped bean forgets
 * the entity, and an {@code f:viewAction} does not load it again for a postback.
 */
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
