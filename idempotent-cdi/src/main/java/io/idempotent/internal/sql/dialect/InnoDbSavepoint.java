// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql.dialect;

import java.sql.SQLException;

import io.idempotent.internal.sql.Session;

/** Shows whether a batch has stayed in one transaction of the database, since DDL and deadlocks remove savepoints. */
record InnoDbSavepoint(String name) {
    private static final int NO_SUCH_SAVEPOINT = 1305;

    /** Counts the savepoints of one transaction, since an item may run another batch. */
    private static final String COUNT = InnoDbSavepoint.class.getName();

    static InnoDbSavepoint set(Session session) throws SQLException {
        int number = session.resource(COUNT, Integer.class).orElse(0) + 1;
        session.putResource(COUNT, number);
        String name = "idempotent_batch_" + number;
        StandardDialect.execute(session.connection(), "SAVEPOINT " + name);
        return new InnoDbSavepoint(name);
    }

    /** Returns false if the savepoint is gone. */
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
