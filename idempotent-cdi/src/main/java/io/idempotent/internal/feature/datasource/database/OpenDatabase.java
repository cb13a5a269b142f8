// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource.database;

import java.util.Optional;

import io.idempotent.DocumentNumbers;
import io.idempotent.internal.feature.reconcile.ReconciliationJob;
import io.idempotent.internal.operator.OperatorRecords;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.admin.PacedPurge;
import io.idempotent.internal.store.tiered.TieredStore;
import io.idempotent.spi.Digest;
import io.idempotent.spi.IdempotencyStore;

/**
 * The stores and services of a database that has passed its startup checks. It holds no connection and no thread.
 *
 * @param sql the store that accesses the database directly
 * @param durable the store for durable calls: {@code sql}, with Redis in front of it if Redis is configured
 * @param identity identifies the database, and is equal for tenants that share one; empty unless tenants or Redis are
 *     used
 * @param numbers issues document numbers from this database
 * @param records lets operators read and change the records
 * @param reconciliation resolves the attempts whose outcome is unknown
 * @param purge deletes expired records
 */
public record OpenDatabase(
        SqlStore sql,
        IdempotencyStore durable,
        Optional<Digest> identity,
        DocumentNumbers numbers,
        OperatorRecords records,
        ReconciliationJob reconciliation,
        PacedPurge purge) {

    void close() {
        reconciliation.close();
        if (durable instanceof TieredStore tiered) {
            tiered.detach();
        }
    }
}
