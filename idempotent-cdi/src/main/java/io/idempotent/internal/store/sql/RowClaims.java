// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLException;
import java.util.Optional;

import io.idempotent.internal.protocol.store.Sighting.OldRow;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;

/** A dialect's statements for {@link SqlInPlaceClaims}, which explains what a retired row is. */
public interface RowClaims {

    /** Inserts a retired row in the caller's transaction. Returns empty if the key already has a row. */
    Optional<Acquisition> insertRetired(Session session, Claim claim) throws SQLException;

    /**
     * Locks and updates a free row in the caller's transaction, without waiting. Returns empty if the row is gone,
     * or another call has reserved it.
     */
    Optional<Acquisition> takeOver(Session session, Claim claim, OldRow row) throws SQLException;

    /** Retires a free row in one of the library's own transactions. Returns false if it is locked or has changed. */
    boolean retire(Session session, Row row) throws SQLException;

    /**
     * Undoes a row's retirement in one of the library's own transactions. Returns false if the row is locked, has
     * changed, or has really used up its attempt numbers.
     */
    boolean reinstate(Session session, Row row) throws SQLException;

    /** Returns whether the database rolls a transaction back that locks a row which has changed since its snapshot. */
    boolean rejectsNewerRows(Session session) throws SQLException;

    /** Lets the caller's transaction lock a row that has changed since its snapshot, until the result is closed. */
    Undo allowNewerRows(Session session) throws SQLException;

    /** Takes the locks that the deletion of a key's row needs, without waiting. Returns false if it cannot. */
    boolean lockForDeletion(Session session, Digest digest) throws SQLException;
}
