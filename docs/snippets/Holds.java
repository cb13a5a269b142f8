// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/** Writes a row that survives its caller's rollback, and that a retry does not write again. */
@ApplicationScoped
public class Holds {
    @Inject
    Ledger ledger;

    @Transactional(Transactional.TxType.REQUIRES_NEW)
    @Idempotent(name = "hold-order", key = "#{order}")
    public void place(String order) {
        ledger.add(order, BigDecimal.ZERO);
    }
}
