// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.internal.protocol.store.KeyText;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;

/** Changes the records in a test's database. Each change commits by itself. */
record RecordTables(SqlDatabase database) {
    /** The secret that signs tokens is stored like a call, but is none. */
    private static final String CALLS = " WHERE operation <> 'idempotent:secret'";

    void forgetAll() {
        update(Parameters.NONE, "DELETE FROM {reservation}" + CALLS);
    }

    void forget(String operation, String key) {
        update(
                Parameters.of("operation", Row.text(operation, Row.OPERATION_LENGTH))
                        .and("key", Row.text(key, Row.KEY_LENGTH))
                        .and("hashed", Row.text(KeyText.hashed(key), Row.KEY_LENGTH)),
                "DELETE FROM {reservation} WHERE operation = :operation AND key_text IN (:key, :hashed)");
    }

    /** A database's clock cannot be set, so the records move into the past. */
    void letPass(Duration time) {
        String earlier = Stream.of("reserved_at", "lease_until", "expires_at", "handled_at", "doubt_at", "ask_at")
                .map(column -> column + " = " + column + " - :passed")
                .collect(Collectors.joining(", "));
        update(
                Parameters.of("passed", time.toMillis()),
                "UPDATE {reservation} SET " + earlier + CALLS,
                "UPDATE {lease} SET lease_until = lease_until - :passed");
    }

    private void update(Parameters parameters, String... statements) {
        try {
            for (String statement : statements) {
                database.inNewTransaction(session -> session.update(Sql.of(Sql.Locks.SEVERAL, statement), parameters));
            }
        } catch (Exception failure) {
            throw new IllegalStateException(
                    "The records could not be changed; end open transactions first", database.reported(failure));
        }
    }
}
