// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql.dialect;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.idempotent.internal.sql.Claim;
import io.idempotent.internal.sql.Parameters;
import io.idempotent.internal.sql.Session;
import io.idempotent.internal.sql.Sql;
import io.idempotent.internal.sql.Undo;
import io.idempotent.spi.Digest;

/**
 * MySQL 8 and later. Its driver reports MariaDB as MySQL, too, so both must understand these statements.
 *
 * <p>MySQL has no timeout for idle transactions. It closes an idle connection, which rolls its transaction back.
 */
final class MySqlDialect extends InnoDbDialect {

    MySqlDialect() {
        super("wait_timeout", "FOR UPDATE NOWAIT");
    }

    @Override
    OldestVersion oldestVersion() {
        return new OldestVersion("MySQL", 8, 0);
    }

    /** MySQL has no lock timeout for a single statement, and none below a second. */
    @Override
    Undo disableLockWaits(Connection connection) throws SQLException {
        return set(connection, Map.of("innodb_lock_wait_timeout", 1L));
    }

    /** Duplicates lock the row of a completed call, too, which holds up no claim. */
    @Override
    public boolean claimWouldWait(Session session, Digest digest) throws SQLException {
        try {
            session.first(lockRow, row -> true, Parameters.of("digest", digest));
            return false;
        } catch (SQLException failure) {
            if (fault(failure) != Fault.LOCKED) {
                throw failure;
            }
            return read(session, digest).filter(row -> !row.absent()).isEmpty();
        }
    }

    @Override
    StandardClaim newClaim(Session session, Claim claim) {
        return new MySqlClaim(this, session, claim);
    }

    @Override
    InnoDbBatch newBatch(Session session) {
        return new MySqlBatch(this, session);
    }

    @Override
    List<Sql> ownStatements() {
        return Stream.of(
                        super.ownStatements(),
                        MySqlBatch.STATEMENTS,
                        List.of(MySqlClaim.INSERT, MySqlClaim.SET_DIGEST, MySqlClaim.DELETE))
                .flatMap(List::stream)
                .toList();
    }
}
