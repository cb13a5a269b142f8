// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.function.Function;

import io.idempotent.internal.declaration.CdiLookup;
import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.SqlFixture;
import io.idempotent.internal.store.sql.dialect.Dialects;
import io.idempotent.internal.store.sql.statement.TableNames;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.TestDatabase;
import org.jboss.weld.environment.se.WeldContainer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SchemaStateTest {
    @Test
    void tables_areSettled_onlyIfTheirInspectionSucceeds() {
        Settings settings = SettingsReader.read(name -> Optional.empty());
        Function<String, Dialect> failing = product -> {
            throw new IllegalStateException("The inspection fails.");
        };
        try (SqlFixture fixture = SqlFixture.start()) {
            WeldContainer container = fixture.server().container();
            CdiLookup server = new CdiLookup(container, container.getBeanManager());

            assertThat(SchemaState.of(server, "default", settings, Dialects::of))
                    .isEqualTo(SchemaState.SETTLED);
            assertThat(SchemaState.of(server, "default", settings, failing)).isEqualTo(SchemaState.UNKNOWN);
            assertThat(SchemaState.of(server, "jdbc/missing", settings, Dialects::of))
                    .isEqualTo(SchemaState.UNKNOWN);
        }
    }

    /** MariaDB's driver logs each failed statement as a warning. */
    @Test
    @Tag("slow")
    void missingTables_areFoundWithoutAFailedStatement() throws SQLException {
        try (Connection connection = DriverManager.getConnection(TestDatabase.MARIADB.newUrl());
                Statement statement = connection.createStatement();
                LogBook log = LogBook.ofAllLoggers()) {
            Tables tables = new Tables(connection, Dialects.of("MariaDB"), TableNames.DEFAULT);
            statement.execute("CREATE TABLE present (id INT)");

            assertThat(tables.exists("present")).isTrue();
            assertThat(tables.exists("never_created")).isFalse();
            assertThat(log.warnings()).noneMatch(line -> line.contains("never_created"));
        }
    }
}
