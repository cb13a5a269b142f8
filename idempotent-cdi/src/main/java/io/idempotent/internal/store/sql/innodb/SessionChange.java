// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.innodb;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.StringJoiner;

import io.idempotent.internal.store.sql.Undo;
import io.idempotent.internal.store.sql.standard.StandardDialect;
import io.idempotent.internal.support.types.NotThreadSafe;

/**
 * Changes a session with one statement, and restores it with another. The old values are saved in user variables, which
 * avoids a query. So two changes of the same variable must not nest.
 */
@NotThreadSafe
final class SessionChange {
    static final String LOCK_TIMEOUT = "innodb_lock_wait_timeout";

    private final StringJoiner change = new StringJoiner(", ", "SET ", "");
    private final StringJoiner restore = new StringJoiner(", ", "SET ", "");

    SessionChange set(String name, long value) {
        String variable = "@@SESSION." + name;
        String saved = "@idempotent_" + name;
        change.add(saved + " = " + variable).add(variable + " = " + value);
        restore.add(variable + " = " + saved).add(saved + " = NULL");
        return this;
    }

    /** Also restores {@code LAST_INSERT_ID()}, which an insert replaces. */
    SessionChange keepGeneratedId() {
        change.add("@idempotent_id = LAST_INSERT_ID()");
        restore.add("@idempotent_id = LAST_INSERT_ID(@idempotent_id)").add("@idempotent_id = NULL");
        return this;
    }

    Undo applyTo(Connection connection) throws SQLException {
        StandardDialect.execute(connection, change.toString());
        return () -> StandardDialect.execute(connection, restore.toString());
    }
}
