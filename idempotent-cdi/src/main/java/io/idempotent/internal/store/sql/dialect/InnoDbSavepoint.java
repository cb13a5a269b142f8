// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.dialect;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import io.idempotent.internal.store.sql.Session;

/**
 * A savepoint in the caller's transaction. It shows whether a batch has stayed in one database transaction, because it
 * disappears if DDL commits the transaction or a deadlock rolls it back. A claim uses one to undo its reads.
 */
record InnoDbSavepoint(String name) {
    private static final int NO_SUCH_SAVEPOINT = 1305;

    /**
     * The key of the transaction resource that counts the savepoints, so that each savepoint gets a name of its own.
     * One transaction can have several, because an item of a batch may run another batch.
     */
    private static final String COUNT = InnoDbSavepoint.class.getName();

    static InnoDbSavepoint set(Session session) throws SQLException {
        int number = session.resource(COUNT, Integer.class).orElse(0) + 1;
        session.putResource(COUNT, number);
        return set(session, "idempotent_batch_" + number);
    }

    /** Sets the savepoint of a claim. All claims use one name, because they do not nest. */
    static InnoDbSavepoint setForClaim(Session session) throws SQLException {
        return set(session, "idempotent_claim");
    }

    private static InnoDbSavepoint set(Session session, String name) throws SQLException {
        StandardDialect.execute(session.connection(), "SAVEPOINT " + name);
        return new InnoDbSavepoint(name);
    }

    /**
     * Undoes the statements since the savepoint. If the transaction had not used InnoDB before, that also drops its
     * snapshot and its locks. Do not undo an insert, because that can lock the end of the table.
     */
    void rollBack(Session session) throws SQLException {
        StandardDialect.execute(session.connection(), "ROLLBACK TO SAVEPOINT " + name);
    }

    /**
     * Does the same as {@link #rollBack}, and returns whether that has dropped the transaction's locks. The server then
     * rolls InnoDB back as a whole, which it counts apart from a rollback to a savepoint.
     */
    boolean rollBackWithLocks(Session session) throws SQLException {
        long before = countWholeRollbacks(session);
        rollBack(session);
        return countWholeRollbacks(session) > before;
    }

    private static long countWholeRollbacks(Session session) throws SQLException {
        try (Statement statement = session.connection().createStatement();
                ResultSet counter = statement.executeQuery("SHOW SESSION STATUS LIKE 'Handler_rollback'")) {
            return counter.next() ? counter.getLong(2) : 0;
        }
    }

    /** Releases the savepoint. Returns false if the savepoint was already gone. */
    boolean release(Session session) throws SQLException {
        try {
            StandardDialect.execute(session.connection(), "RELEASE SAVEPOINT " + name);
            return true;
        } catch (SQLException failure) {
            if (failure.getErrorCode() != NO_SUCH_SAVEPOINT) {
                throw failure;
            }
            return false;
        }
    }
}
