// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.innodb;

import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalLong;

import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.ClaimedRow;
import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.Row.State;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.standard.StandardClaim;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.spi.Acquisition;

/**
 * Claims one key on MariaDB or MySQL without locking an index gap. Such a lock would last as long as the caller's
 * transaction, which can be long.
 */
class InnoDbClaim extends StandardClaim {
    InnoDbClaim(Dialect dialect, Session session, Claim claim) {
        super(dialect, session, claim);
    }

    @Override
    protected boolean insertRow() throws SQLException {
        long sentAt = System.nanoTime();
        OptionalLong row = session.insert(SqlStatement.CLAIM, ClaimedRow.parameters(claim));
        row.ifPresent(id -> ClaimedRow.remember(session, claim, id, sentAt));
        return row.isPresent();
    }

    @Override
    protected boolean delete(Row row) throws SQLException {
        if (row.state() != State.IN_PROGRESS) {
            return session.update(InnoDbDialect.DISCARD_ENDED, row.asRead()) == 1;
        }
        session.update(InnoDbDialect.ADD_EXPIRED_LEASE, row.asRead());
        return super.delete(row);
    }

    /** Returns false, because a claim can update a row in place although it is newer than the snapshot. */
    @Override
    protected boolean isLockOutOfSight(Row inSnapshot) {
        return false;
    }

    /** Ignores the row's owner, because InnoDB would keep its lock even if such a condition failed. */
    @Override
    protected boolean lockRow(Row row) throws SQLException {
        return session.first(
                        SqlStatement.UNLOCKED,
                        found -> true,
                        Parameters.of("ids", row.fence().row()))
                .isPresent();
    }

    /**
     * A deletion times out on the shared lock of a rejected insert, which does not block an update. And a lock whose row
     * has changed may be free again.
     */
    @Override
    protected Optional<Acquisition> claimInPlace(Row row, Discard discard) throws SQLException {
        boolean isBlocked = discard == Discard.TIMED_OUT && row.state() != State.IN_PROGRESS;
        return isBlocked || (discard == Discard.CHANGED && claim.isLock())
                ? new InnoDbTakeover(dialect, session, claim, /* mayWait= */ false).run(row.asOldRow())
                : Optional.empty();
    }
}
