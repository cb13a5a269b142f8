// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import javax.sql.DataSource;

import io.idempotent.KeyedCall;

/**
 * The lock that an application writes by hand: a transaction locks an existing row with {@code SELECT ... FOR UPDATE}.
 * The database queues the waiters, each of which holds a connection, so no caller is rejected.
 */
record RowLock(TransactionalCaller caller, DataSource pool) implements LockUnderTest.Node {
    private static final int ARTICLE = 1;

    @Override
    public boolean tryRun(KeyedCall.Action work) throws Exception {
        caller.run(() -> {
            lockArticle();
            work.run();
        });
        return true;
    }

    private void lockArticle() throws SQLException {
        try (Connection connection = pool.getConnection();
                PreparedStatement select =
                        connection.prepareStatement("SELECT id FROM article WHERE id = ? FOR UPDATE")) {
            select.setInt(1, ARTICLE);
            try (ResultSet row = select.executeQuery()) {
                if (!row.next()) {
                    throw new IllegalStateException("The article has no row, so nothing is locked");
                }
            }
        }
    }
}
