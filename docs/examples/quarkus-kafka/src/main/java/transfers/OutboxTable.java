// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import javax.sql.DataSource;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;

import io.quarkus.runtime.StartupEvent;

/** Stands in for your database migration. */
@ApplicationScoped
public class OutboxTable {
    /** Runs before the consumers start, which Quarkus does at priority 1000. */
    void create(@Observes @Priority(1) StartupEvent event, DataSource database) throws IOException, SQLException {
        try (var script = OutboxTable.class.getResourceAsStream("/outbox.sql");
                var connection = database.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(new String(script.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
