// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.postgresql;

import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;

import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.internal.store.sql.statement.SqlStatement;

/**
 * Writes a call's outcome in the method's transaction on PostgreSQL, by one of two statements. A plain UPDATE is
 * cheapest, but at SERIALIZABLE its index search would make calls with different keys conflict. The INSERT … ON
 * CONFLICT DO UPDATE from {@link PostgresStatements} causes no such conflicts.
 *
 * <p>Each transaction can choose its isolation level, so the UPDATE is tried first, with a condition that makes it do
 * nothing at SERIALIZABLE. The other statement then completes the call. After that has happened once, all later calls
 * skip the UPDATE. Thread-safe.
 */
final class PostgresCompletion {
    private static final String UNLESS_SERIALIZABLE = " AND current_setting('transaction_isolation') <> 'serializable'";

    static final Sql UPDATE_RESERVATION =
            Sql.of(Locks.SEVERAL, PostgresStatements.COMPLETE_APART + UNLESS_SERIALIZABLE);
    static final Sql UPDATE_CLAIM = Sql.of(Locks.SEVERAL, SqlStatement.COMPLETE_CLAIM.template() + UNLESS_SERIALIZABLE);

    private final AtomicBoolean needsUpsert = new AtomicBoolean();

    boolean ofReservation(Session session, Parameters completion) throws SQLException {
        return complete(session, UPDATE_RESERVATION, SqlStatement.COMPLETE, completion);
    }

    boolean ofClaim(Session session, Parameters completion) throws SQLException {
        return complete(session, UPDATE_CLAIM, SqlStatement.COMPLETE_CLAIM, completion);
    }

    private boolean complete(Session session, Sql update, Sql upsert, Parameters values) throws SQLException {
        if (!needsUpsert.get() && session.update(update, values) == 1) {
            return true;
        }
        boolean isCompleted = session.update(upsert, values) == 1;
        needsUpsert.compareAndSet(false, isCompleted);
        return isCompleted;
    }
}
