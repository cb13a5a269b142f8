// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.crash.node.database;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

import io.idempotent.it.crash.node.Passing;

/** A commit point as it must not be: it claims to have run, and runs after the commit, in a transaction of its own. */
final class PostponedStatement extends Passing<PreparedStatement> {
    private final Connection own;
    private final StagedConnection transaction;

    private PostponedStatement(PreparedStatement statement, Connection own, StagedConnection transaction) {
        super(PreparedStatement.class, statement);
        this.own = own;
        this.transaction = transaction;
    }

    static PostponedStatement prepare(String sql, StagedConnection transaction) throws SQLException {
        Connection own = StagedDatabase.plainConnection();
        return new PostponedStatement(own.prepareStatement(sql), own, transaction);
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        return switch (method.getName()) {
            case "execute" -> postponed();
            case "getUpdateCount" -> 1;
            case "close" -> null;
            default -> pass(method, arguments);
        };
    }

    /** It has changed one row, the caller is told, and returns none. */
    private boolean postponed() {
        transaction.runsAfterCommit(this);
        return false;
    }

    void run() throws SQLException {
        target().execute();
        forget();
    }

    void forget() throws SQLException {
        own.close();
    }
}
