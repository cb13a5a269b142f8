// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.Serializable;

import jakarta.faces.view.ViewScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

import io.idempotent.IdempotentForm;
import io.idempotent.OperationInProgressException;

/** The bean of {@code basket.xhtml}. It can be view-scoped, because it does not store the form's id. */
@Named
@ViewScoped
@SuppressWarnings("serial") // The injected fields contain the container's serializable proxies.
public class BasketPage implements Serializable {
    private static final long serialVersionUID = 1L;

    @Inject
    Orders orders;

    @Inject
    IdempotentForm form;

    private String message;

    public String submit() {
        try {
            return "placed?faces-redirect=true&confirmation=" + orders.placeBasket(form.submittedId());
        } catch (OperationInProgressException running) {
            message = "Not confirmed yet. Submit this form again to get your confirmation.";
        } catch (EmptyBasketException rejected) {
            message = rejected.getMessage();
        }
        return null;
    }

    public String getMessage() {
        return message;
    }
}
