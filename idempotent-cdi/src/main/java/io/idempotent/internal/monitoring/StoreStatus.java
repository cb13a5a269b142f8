// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.monitoring;

import java.util.List;

import io.idempotent.internal.reconcile.InDoubtRecords;
import io.idempotent.spi.Monitoring.InDoubt;
import io.idempotent.spi.Monitoring.State;

/** Reports the health of the store that has the authoritative records, and the calls that are in doubt there. */
@FunctionalInterface
public interface StoreStatus {

    /** Queries the store for the current number of calls in doubt per operation. */
    List<InDoubt> inDoubt() throws Exception;

    /**
     * Returns whether the store is up, by counting its calls in doubt. That count reads a few rows by an index, so it
     * is as cheap as any other query that proves that the tables exist.
     */
    default State state() {
        try {
            inDoubt();
            return State.UP;
        } catch (Exception failure) {
            return State.DOWN;
        }
    }

    static StoreStatus of(InDoubtRecords records) {
        return records::operations;
    }
}
