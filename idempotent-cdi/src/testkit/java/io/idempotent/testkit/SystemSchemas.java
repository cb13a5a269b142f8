// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Set;

import io.idempotent.internal.store.sql.CurrentSchema;

/**
 * Names the schemas that belong to the database itself, if its driver lists their tables as ordinary ones. Reading only
 * the connection's schema would be simpler, but would miss a repeated write to a table that another user owns.
 */
final class SystemSchemas {
    private SystemSchemas() {}

    static Set<String> list(Connection connection) throws SQLException {
        return switch (connection.getMetaData().getDatabaseProductName()) {
            case "Oracle" -> listOfOracle(connection);
            case "Microsoft SQL Server" -> Set.of("sys");
            default -> Set.of();
        };
    }

    /** The connection's own schema never counts, because a test database may have its tables in {@code SYSTEM}. */
    private static Set<String> listOfOracle(Connection connection) throws SQLException {
        Set<String> schemas = new HashSet<>();
        try (Statement statement = connection.createStatement();
                ResultSet users =
                        statement.executeQuery("SELECT username FROM SYS.ALL_USERS WHERE oracle_maintained = 'Y'")) {
            while (users.next()) {
                schemas.add(users.getString(1));
            }
        }
        schemas.remove(CurrentSchema.of(connection));
        return schemas;
    }
}
