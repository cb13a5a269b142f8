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

/** The bean of the Faces form, {@code checkout.xhtml}. */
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
            return "placed?faces-redirect=true&confirmation=" + orders.place(formId, article, amount);
        } catch (KeyReusedException changed) {
            formId = UUID.randomUUID().toString();
            message = "This form was already submitted with other values. Submit it again to place a second order.";
            return null;
        } catch (OperationInProgressException running) {
            message = "Your order is still being placed. Submit this form again to get its confirmation.";
            return null;
        }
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
