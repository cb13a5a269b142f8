// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

/** Adds a bonus to a stored order. It rejects negative points only after its write, and so relies on a rollback. */
@ApplicationScoped
public class Bonus {
    @Inject
    Journal journal;

    @Transactional
    public void add(String order, int points) {
        journal.add(order, journal.isPlaced(order) ? "bonus" : "not found");
        if (points < 0) {
            throw new IllegalArgumentException("The points must not be negative.");
        }
    }

    @Transactional(TxType.REQUIRES_NEW)
    public void addInNewTransaction(String order, int points) {
        add(order, points);
    }

    @Transactional(dontRollbackOn = IllegalArgumentException.class)
    public void addWithoutRollback(String order, int points) {
        add(order, points);
    }
}
