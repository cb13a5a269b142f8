// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.UUID;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

/** A real PostgreSQL, started when the first test of this process asks for it and ended with the process. */
final class Postgres {
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    private static final EmbeddedPostgres SERVER = started();

    private Postgres() {}

    private static EmbeddedPostgres started() {
        try {
            Path data = ServerDirectory.create("postgres").resolve("data");
            Watchdog.over(data);
            return EmbeddedPostgres.builder()
                    .setDataDirectory(data)
                    .setPGStartupWait(PATIENCE)
                    .setServerConfig("max_connections", "400")
                    .setServerConfig("max_prepared_transactions", "100")
                    .setServerConfig("fsync", "off")
                    .setServerConfig("synchronous_commit", "on")
                    .start();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** A database of its own, so that the library finds no tables of other tests. Its default schema is not {@code public}. */
    static String newUrl() {
        String database = newName("d");
        execute("postgres", "CREATE DATABASE " + database);
        String schema = newName("s");
        execute(database, "CREATE SCHEMA " + schema);
        return SERVER.getJdbcUrl("postgres", database) + "&currentSchema=" + schema;
    }

    private static String newName(String prefix) {
        return prefix + UUID.randomUUID().toString().replace("-", "");
    }

    private static void execute(String database, String sql) {
        try (Connection connection = SERVER.getDatabase("postgres", database).getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
