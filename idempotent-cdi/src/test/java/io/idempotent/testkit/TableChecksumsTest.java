// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;

import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Uses PostgreSQL, where the first unreadable table aborts the transaction. */
@Tag("slow")
class TableChecksumsTest {
    @Test
    void unreadableTables_areAllNamed() throws SQLException {
        try (Connection connection = DriverManager.getConnection(TestDatabase.POSTGRESQL.newUrl());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE a (id INT); CREATE TABLE b (id INT); CREATE TABLE c (id INT)");
            String schema = connection.getSchema();
            statement.execute("CREATE ROLE reader_of_b; GRANT USAGE ON SCHEMA " + schema + " TO reader_of_b");
            statement.execute("GRANT SELECT ON b TO reader_of_b; SET ROLE reader_of_b");

            assertThatThrownBy(new TableChecksums(Set.of()).add(connection)::requireAllReadable)
                    .hasMessageContaining("\"%1$s.a\", \"%1$s.c\"", schema)
                    .hasMessageNotContaining(schema + ".b");
        }
    }
}
