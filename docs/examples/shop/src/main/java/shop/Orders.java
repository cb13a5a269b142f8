// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;
import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.WhenInProgress;

/** Places the orders of the forms without JavaScript. Each method returns the confirmation number. */
@ApplicationScoped
public class Orders {
    public record Form(String article, BigDecimal amount) {}

    @Inject
    Ledger ledger;

    /** The key is the id of a form that the server has rendered. */
    @Transactional
    @Idempotent(
            name = "submit-order",
            key = "#{formId}",
            payload = {"#{article}", "#{amount}"},
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = "20s")
    public String place(String formId, String article, BigDecimal amount) {
        ledger.add(article, amount);
        return UUID.randomUUID().toString();
    }

    /** The key is the customer and the form's content, for five seconds. */
    @Transactional
    @Idempotent(
            name = "quick-order",
            key = "#{content(form)}",
            includePrincipal = true,
            retention = "5s",
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = "20s")
    public String placeQuickOrder(Form form) {
        ledger.add(form.article(), form.amount());
        return UUID.randomUUID().toString();
    }
}
