// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.innodb;

import java.sql.SQLException;

import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.standard.StandardDialect;

/**
 * A savepoint in the caller's transaction. It shows whether a batch has stayed in one database transaction, because it
 * disappears if DDL commits the transaction or a deadlock rolls it back.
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
        String name = "idempotent_batch_" + number;
        StandardDialect.execute(session.connection(), "SAVEPOINT " + name);
        return new InnoDbSavepoint(name);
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
