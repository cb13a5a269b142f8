// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import io.idempotent.spi.Hold;

/** What a database reveals about the caller's transaction, so that a silent rollback is noticed. */
public interface TransactionDialect {

    /**
     * Returns true if the outcome that the current transaction wrote for one of these attempts has been undone. A claim
     * inserts its row with a placeholder outcome, which the real outcome later replaces. So a row that still has the
     * placeholder shows that the write was undone.
     */
    boolean hasProvisional(Session session, List<Hold> completed) throws SQLException;

    /**
     * Returns a test for the state of the connection's transaction, such as aborted. The test needs no round trip,
     * and is valid until the transaction ends. Returns empty if errors do not abort transactions on this database.
     */
    Optional<Supplier<AbortWatch.State>> watchForAbort(Connection connection) throws SQLException;

    /**
     * Returns true only if the connection is in an XA branch right now, and this database commits such a branch as a
     * whole or not at all: the branch rejects DDL, and cannot commit after a deadlock. The check changes nothing.
     */
    default boolean isInXaBranch(Connection connection) throws SQLException {
        return false;
    }

    /**
     * Returns what to use instead of this pool, if the connection is in an XA branch, and its driver reports a broken
     * connection by an {@code XAException} without an error code.
     */
    default Optional<String> remedyForMissingXaCodes(Connection connection) throws SQLException {
        return Optional.empty();
    }

    /**
     * Returns an identifier for each aborted transaction in any session of this database user. Throws if the server
     * does not expose them.
     */
    default List<String> abortedTransactions(Session session) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    /**
     * Returns an id of the current transaction. The id changes with each commit and rollback, but not with a rollback
     * to a savepoint. The result may be empty while the transaction has written nothing. Throws if the server
     * has no such id.
     */
    default Optional<String> transactionId(Session session) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    /** Returns whether the current transaction holds a lock on each row that it has read, until it ends. */
    default boolean holdsReadLocks(Session session) throws SQLException {
        return false;
    }
}
