// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import java.math.BigDecimal;
import java.util.Map;
import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import cookbook.Ledger;
import io.idempotent.Idempotent;

/** Takes reports that each employee numbers from 1. */
@ApplicationScoped
public class ExpenseReports {
    @Inject
    Ledger ledger;

    @Transactional
    @Idempotent(name = "submit-expenses", key = "#{number}", payload = "#{amounts}", includePrincipal = true)
    public UUID submit(int number, Map<String, BigDecimal> amounts) {
        ledger.add("report " + number);
        return UUID.randomUUID();
    }
}
