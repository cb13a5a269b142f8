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

/** The key is the id of a form that the server has rendered. */
@ApplicationScoped
public class Orders {
    @Inject
    Ledger ledger;

    /** Returns the confirmation number. */
    @Transactional
    @Idempotent(
            name = "submit-order",
            key = "#{formId}",
            payload = {"#{article}", "#{amount}"},
            whenInProgress = WhenInProgress.WAIT)
    public String place(String formId, String article, BigDecimal amount) {
        ledger.add(article, amount);
        return UUID.randomUUID().toString();
    }
}
