// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.sql.SQLException;
import java.util.Optional;

import io.idempotent.internal.store.sql.DryRun;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.StatementDialect.Fault;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.internal.store.sql.statement.Text;
import io.idempotent.spi.Reservation;

/**
 * Checks that a non-ASCII key, tenant and operation name can be written and read back unchanged. A connection or a
 * column can have a smaller character set than the database reports.
 */
final class EncodingProbe {
    private static final String SAMPLE = "\u00e9\u0141\u044f\u65e5\ud83d\ude00";
    private static final Sql READ_KEY =
            Sql.of(Locks.NONE, "SELECT tenant_id, operation, key_text FROM {reservation} WHERE digest = :digest");

    private EncodingProbe() {}

    /**
     * Returns whether the sample text is read back unchanged, and false if the database rejects the insert. If that
     * error has another cause than the character set, the next startup check fails, too.
     */
    static boolean comesBackUnchanged(SqlDatabase database) throws Exception {
        Text text = Row.text(SAMPLE, Row.KEY_LENGTH);
        Parameters values = Probe.values(Probe.reservation())
                .and("tenant", Row.tenant(Optional.of(SAMPLE)))
                .and("operation", text)
                .and("key", text);
        try {
            return DryRun.rolledBack(database, session -> {
                session.update(SqlStatement.RESERVE, values);
                return session.first(READ_KEY, Row::origin, values)
                        .equals(Optional.of(new Reservation.Origin(Optional.of(SAMPLE), SAMPLE, SAMPLE)));
            });
        } catch (SQLException failure) {
            if (database.fault(failure) != Fault.OTHER) {
                throw failure;
            }
            return false;
        }
    }
}
