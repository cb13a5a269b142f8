// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.h2;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import io.idempotent.internal.store.sql.SqlOptions;
import io.idempotent.internal.store.sql.Undo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Each {@code SET} makes H2 parse all statements again, the application's too. */
class H2DialectTest {

    @ParameterizedTest
    @CsvSource({"'', 2000", ";LOCK_TIMEOUT=1000, 1000", ";LOCK_TIMEOUT=2001, 1000", ";LOCK_TIMEOUT=10, 1000"})
    void lockTimeoutOfTheSession_isChangedOnlyWhereItIsFarFromOurs(String setting, long meanwhile) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:" + setting)) {
            long before = lockTimeout(connection);

            Undo undo = new H2Dialect().setTimeouts(connection, SqlOptions.nesting(1));

            assertThat(lockTimeout(connection)).isEqualTo(meanwhile);
            undo.close();
            assertThat(lockTimeout(connection)).isEqualTo(before);
        }
    }

    private static long lockTimeout(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery("CALL LOCK_TIMEOUT()")) {
            found.next();
            return found.getLong(1);
        }
    }
}
