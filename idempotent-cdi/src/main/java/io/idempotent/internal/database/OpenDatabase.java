// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.database;

import java.util.Optional;

import io.idempotent.DocumentNumbers;
import io.idempotent.IdempotencyRecords;
import io.idempotent.internal.reconcile.ReconciliationJob;
import io.idempotent.internal.sql.SqlStore;
import io.idempotent.internal.sql.admin.PacedPurge;
import io.idempotent.internal.tiered.TieredStore;
import io.idempotent.spi.Digest;
import io.idempotent.spi.IdempotencyStore;

/**
 * A database that has passed the checks of startup. Holds no connection and no thread.
 *
 * @param sql the database itself
 * @param durable the same with Redis in front, if there is one
 * @param identity equal for tenants that share a database; read only if there are tenants or Redis
 * @param numbers its document numbers
 * @param records its records for operators
 * @param reconciliation reconciles its attempts in doubt
 * @param purge removes its expired records
 */
public record OpenDatabase(
        SqlStore sql,
        IdempotencyStore durable,
        Optional<Digest> identity,
        DocumentNumbers numbers,
        IdempotencyRecords records,
        ReconciliationJob reconciliation,
        PacedPurge purge) {

    void close() {
        reconciliation.close();
        if (durable instanceof TieredStore tiered) {
            tiered.detach();
        }
    }
}
