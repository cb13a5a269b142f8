// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

import io.idempotent.IdempotentForm;
import io.idempotent.KeyReusedException;
import io.idempotent.OperationInProgressException;

/** The bean of the Faces forms that have no basket. */
@Named
@RequestScoped
public class Checkout {
    @Inject
    Orders orders;

    @Inject
    IdempotentForm form;

    private String article;
    private BigDecimal amount;
    private String message;

    public String submit() {
        try {
            long order = orders.place(form.submittedId(), new Orders.Form(article, amount));
            return "placed?faces-redirect=true&confirmation=" + order;
        } catch (KeyReusedException changed) {
            form.renew();
            article = null; // Otherwise a double click would skip this message.
            message = "This form was already submitted with other values. Fill it in again to place a second order.";
        } catch (OperationInProgressException running) {
            message = "Not confirmed yet. Submit this form again to get your confirmation.";
        } catch (OutOfStockException rejected) {
            message = rejected.getMessage();
        }
        return null;
    }

    public void submitAndStay() {
        try {
            message = "Ordered: " + orders.place(form.submittedId(), new Orders.Form(article, amount));
            form.renew();
            article = null; // This input is required, so the second half of a double click is invalid.
        } catch (KeyReusedException changed) {
            form.renew();
            article = null;
            message = "This form was already submitted with other values. Fill it in again to place a second order.";
        } catch (OperationInProgressException running) {
            message = "Not confirmed yet. Submit this form again to get your confirmation.";
        } catch (OutOfStockException rejected) {
            message = rejected.getMessage();
        }
    }

    public String submitRow(String row) {
        try {
            return "placed?faces-redirect=true&confirmation=" + orders.placeRow(form.submittedId(), row);
        } catch (OperationInProgressException running) {
            message = "Not confirmed yet. Click again to get your confirmation.";
            return null;
        }
    }

    public String submitQuickOrder() {
        try {
            return "placed?faces-redirect=true&confirmation="
                    + orders.placeQuickOrder(new Orders.Form(article, amount));
        } catch (OperationInProgressException running) {
            message = "Not confirmed yet. Check your orders before you submit this form again.";
        } catch (OutOfStockException rejected) {
            message = rejected.getMessage();
        }
        return null;
    }

    public String getArticle() {
        return article;
    }

    public void setArticle(String article) {
        this.article = article;
    }

    public BigDecimal getAmount() {
        return amount;
    }

    public void setAmount(BigDecimal amount) {
        this.amount = amount;
    }

    public String getMessage() {
        return message;
    }
}
