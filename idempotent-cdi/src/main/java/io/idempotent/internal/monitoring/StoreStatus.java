// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.monitoring;

import java.util.List;

import io.idempotent.internal.reconcile.InDoubtRecords;
import io.idempotent.spi.Monitoring.InDoubt;
import io.idempotent.spi.Monitoring.State;

/**
 * Reports the health of the store that has the authoritative records. It also counts that store's calls in doubt, for
 * which nobody knows whether they took effect.
 */
@FunctionalInterface
public interface StoreStatus {

    /** Queries the store for the current number of calls whose outcome is unknown, per operation. */
    List<InDoubt> inDoubt() throws Exception;

    /**
     * Returns whether the store is up, by running the query of {@link #inDoubt} as a test. That query reads only a few
     * rows by an index, so it is as cheap as any other query that proves that the tables exist.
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
