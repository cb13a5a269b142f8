// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.Connection;

import io.idempotent.internal.protocol.store.Isolation;

/** Translates the isolation levels of JDBC. */
public final class IsolationLevels {
    private IsolationLevels() {}

    /** Describes a level of the datasource to which messages refer by the given words. */
    public static Isolation of(int level, String datasource) {
        if (level <= Connection.TRANSACTION_READ_COMMITTED) {
            return Isolation.READ_COMMITTED;
        }
        return new Isolation.Higher(
                datasource,
                switch (level) {
                    case Connection.TRANSACTION_REPEATABLE_READ -> "REPEATABLE READ";
                    case Connection.TRANSACTION_SERIALIZABLE -> "SERIALIZABLE";
                    default -> "the isolation level " + level;
                });
    }
}
