// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.time.Duration;

import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.spi.Owner;

/** The values of the temporary row that {@link SqlStatement#INSERT_MARKER} puts into the lease table. */
public final class MarkerRow {
    /** This is longer than any transaction runs, so that no purge tries to delete the row and waits for its lock. */
    private static final Duration RETENTION = Duration.ofDays(1);

    private MarkerRow() {}

    /** The row's id is negative, so that no reservation has it. */
    public static Parameters of(Owner marker) {
        return Parameters.of("marker", marker.id().getLeastSignificantBits() | Long.MIN_VALUE)
                .and("owner", marker)
                .and("retention", RETENTION);
    }
}
