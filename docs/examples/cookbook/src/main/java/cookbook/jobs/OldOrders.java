// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.jobs;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import cookbook.Ledger;
import cookbook.locks.Warehouse;

/** Stands in for hours of work, in steps that each commit. */
@ApplicationScoped
public class OldOrders {
    @Inject
    Ledger ledger;

    @Inject
    Warehouse warehouse;

    public List<String> monthsToArchive() {
        return Stream.of("May", "June").filter(month -> !isArchived(month)).toList();
    }

    @Transactional
    public void archive(String month) {
        warehouse.send(month);
        ledger.add("archived " + month);
    }

    private boolean isArchived(String month) {
        try {
            return ledger.rows("archived " + month) > 0;
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
