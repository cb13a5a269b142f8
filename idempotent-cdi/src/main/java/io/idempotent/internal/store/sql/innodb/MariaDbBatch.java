// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.innodb;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.spi.Digest;

/**
 * Inserts the keys of a chunk on MariaDB with one statement, which inserts all of them or none. It avoids INSERT
 * IGNORE, with which each duplicate would lock an index gap and other errors would be hidden.
 */
final class MariaDbBatch extends InnoDbBatch {
    static final Sql INSERT_RETURNING = Sql.of(Locks.SEVERAL, INSERT.template() + " RETURNING digest, id");

    MariaDbBatch(InnoDbDialect dialect, Session session) {
        super(dialect, session);
    }

    @Override
    Map<Digest, Status> insert(List<Claim> claims) throws SQLException {
        long micros = readClock();
        List<Parameters> rows =
                claims.stream().map(claim -> values(claim, micros)).toList();
        try {
            return session.insertAll(INSERT_RETURNING, InnoDbBatch::inserted, rows).stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        } catch (SQLException failure) {
            return switch (dialect.fault(failure)) {
                case DUPLICATE -> Map.of();
                case LOCKED -> undecided(claims);
                case TRANSIENT, ROLLED_BACK, OTHER -> throw failure;
            };
        }
    }
}
