// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.programmatic;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import cookbook.Ledger;
import cookbook.OutOfStockException;
import cookbook.Stock;
import io.idempotent.DocumentNumbers;
import io.idempotent.Idempotent;

@ApplicationScoped
public class DeliveryNotes {
    @Inject
    Ledger ledger;

    @Inject
    Stock stock;

    @Inject
    DocumentNumbers numbers;

    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "issue-delivery-note", key = "#{order}")
    public String issue(String order) throws OutOfStockException {
        String note = "DN-" + numbers.next("delivery-note");
        ledger.add(note);
        stock.take(order);
        return note;
    }
}
