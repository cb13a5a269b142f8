// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.annotation.sql.DataSourceDefinition;
import jakarta.enterprise.context.ApplicationScoped;

/** One database for the ledger, the keys and the outbox, so that they commit together. Payara reads its URL from a system property. */
@DataSourceDefinition(
        name = Database.NAME,
        className = "org.h2.jdbcx.JdbcDataSource",
        url = "${database.url}",
        minPoolSize = 2,
        maxPoolSize = 32)
@ApplicationScoped
public class Database {
    static final String NAME = "java:global/jdbc/webhooks";

    @Resource(lookup = NAME)
    DataSource database;

    void createTables() {
        try (var script = Database.class.getResourceAsStream("/schema.sql");
                var connection = database.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(new String(script.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException | SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
