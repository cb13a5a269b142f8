// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.batches;

import java.sql.SQLException;
import java.util.List;

import io.idempotent.IdempotentOperation.ItemAction;
import io.idempotent.calls.Ledger;
import io.idempotent.testing.Application;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * The steps of five items, separated by spaces. B books the item, D is DDL, R leaves the connection as a caught deadlock
 * does, E catches another SQL error, S sets a savepoint, U rolls back to it, and F fails.
 */
record BatchScript(Application application, String script) implements ItemAction<Integer> {
    static final List<Integer> ITEMS = List.of(0, 1, 2, 3, 4);

    @Override
    public void run(Integer item) throws SQLException {
        for (char step : script.split(" ", -1)[item].toCharArray()) {
            switch (step) {
                case 'B' -> application.bean(Ledger.class).add(item.toString());
                case 'D' -> application.execute("CREATE TABLE IF NOT EXISTS staging(line INT)");
                case 'R' -> application.execute("ROLLBACK");
                case 'S' -> application.execute("SAVEPOINT staged");
                case 'U' -> application.execute("ROLLBACK TO SAVEPOINT staged");
                case 'E' -> assertThatThrownBy(() -> application.execute("INSERT INTO ledger(id) VALUES (-1), (-1)"));
                default -> throw new IllegalStateException("staged");
            }
        }
    }

    /** Returns a digit for each item: how often it is booked. */
    String bookings() throws SQLException {
        StringBuilder digits = new StringBuilder();
        for (Integer item : ITEMS) {
            digits.append(application.bean(Ledger.class).rows(item.toString()));
        }
        return digits.toString();
    }
}
