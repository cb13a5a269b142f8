// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/** Reports a rejection as a result, so that duplicates get its error code, too. */
@ApplicationScoped
public class Preorders {
    @Inject
    Ledger ledger;

    @Inject
    Stock stock;

    public sealed interface Decision {}

    public record Accepted(String order) implements Decision {}

    public record Declined(int code, String reason) implements Decision {}

    @Transactional
    @Idempotent(name = "preorder", key = "#{order}")
    public Decision preorder(String order) {
        try {
            stock.take(order);
        } catch (OutOfStockException soldOut) {
            return new Declined(4711, soldOut.getMessage());
        }
        ledger.add(order);
        return new Accepted(order);
    }
}
