// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import io.idempotent.Idempotent;

/** Writes a row that survives its caller's rollback, and that a retry does not write again. */
@ApplicationScoped
public class Holds {
    @Inject
    Journal journal;

    @Transactional(TxType.REQUIRES_NEW)
    @Idempotent(name = "hold-order", key = "#{order}")
    public void place(String order) {
        journal.add(order, "held");
    }
}
