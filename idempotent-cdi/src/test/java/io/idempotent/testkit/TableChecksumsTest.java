// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;

import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Tag("slow")
class TableChecksumsTest {
    /** H2 stands in for SQL Server and Oracle, so this test does not show which tables their drivers list. */
    @ParameterizedTest
    @CsvSource({
        "H2, Microsoft SQL Server, PUBLIC, SYSTEM.T OWNER.T",
        "H2, H2, PUBLIC, sys.T SYSTEM.T OWNER.T",
        "H2_ORACLE, Oracle, PUBLIC, sys.T OWNER.T",
        "H2_ORACLE, Oracle, SYSTEM, sys.T SYSTEM.T OWNER.T"
    })
    void onlyTheDatabasesOwnSchemas_areLeftOut(TestDatabase database, String product, String own, String changed)
            throws SQLException {
        try (Connection connection = DriverManager.getConnection(database.newUrl());
                Statement statement = connection.createStatement()) {
            Set<String> ignored = Set.of("INFORMATION_SCHEMA.*", "NLS_DATABASE_PARAMETERS");
            for (String schema : List.of("\"sys\"", "SYSTEM", "OWNER")) {
                statement.execute("CREATE SCHEMA %1$s; CREATE TABLE %1$s.t AS SELECT 1 AS id".formatted(schema));
            }
            connection.setSchema(own);

            TableChecksums tables = new TableChecksums(ignored).add(rename(Connection.class, connection, product));

            assertThat(tables.findChangesSince(new TableChecksums(ignored)))
                    .containsExactlyInAnyOrder(changed.split(" ", -1));
        }
    }

    private static <T> T rename(Class<T> type, T real, String product) {
        InvocationHandler calls = (self, method, arguments) -> switch (method.getName()) {
            case "getDatabaseProductName" -> product;
            case "getMetaData" -> rename(DatabaseMetaData.class, ((Connection) real).getMetaData(), product);
            default -> method.invoke(real, arguments);
        };
        return type.cast(
                Proxy.newProxyInstance(TableChecksumsTest.class.getClassLoader(), new Class<?>[] {type}, calls));
    }

    @Test
    @Tag("mariadb")
    void databasesBehindReplicationUrls_areToldApartByTheirServers() throws SQLException {
        String url = TestDatabase.MARIADB.newUrl();
        try (Connection first = connectWithReplica(url);
                Connection namesake = connectWithReplica(TestDatabase.newNamesakeOnUnsharedMariaDb(url));
                Connection again = connectWithReplica(url)) {
            for (Connection connection : List.of(first, namesake)) {
                try (Statement statement = connection.createStatement()) {
                    statement.execute("CREATE TABLE audit AS SELECT 1 AS id");
                }
            }

            TableChecksums tables = new TableChecksums(Set.of()).add(again);
            tables.addIfNew(namesake);

            assertThat(tables.findChangesSince(new TableChecksums(Set.of()).add(first)))
                    .containsExactly("audit");
        }
    }

    private static Connection connectWithReplica(String url) throws SQLException {
        return DriverManager.getConnection(url.replaceFirst("jdbc:\\w+://([^/]+)", "jdbc:mysql:replication://$1,$1"));
    }

    /** On PostgreSQL, the first unreadable table aborts the transaction. */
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
