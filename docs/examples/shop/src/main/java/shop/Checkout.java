// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;
import java.util.UUID;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

import io.idempotent.KeyReusedException;
import io.idempotent.OperationInProgressException;

/** The bean of the Faces forms, {@code checkout.xhtml} and {@code quick-order.xhtml}. */
@Named
@RequestScoped
public class Checkout {
    @Inject
    Orders orders;

    private String formId = UUID.randomUUID().toString(); // a submitted form replaces it
    private String article;
    private BigDecimal amount;
    private String message;

    public String submit() {
        try {
            return "placed?faces-redirect=true&confirmation=" + orders.place(formId, new Orders.Form(article, amount));
        } catch (KeyReusedException changed) {
            formId = UUID.randomUUID().toString();
            message = "This form was already submitted with other values. Submit it again to place a second order.";
        } catch (OperationInProgressException running) {
            message = "Not confirmed yet. Submit this form again to get your confirmation.";
        } catch (OutOfStockException rejected) {
            message = rejected.getMessage();
        }
        return null;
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

    public String getFormId() {
        return formId;
    }

    public void setFormId(String formId) {
        this.formId = formId;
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
