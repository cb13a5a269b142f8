// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

import io.idempotent.testing.Eventually;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

/** PostgreSQL with the durability and the memory of a small production server. */
final class PostgresUnderTest extends DatabaseUnderTest {
    private static final Inbox.Sql INBOX_SQL = new Inbox.Sql(
            List.of(
                    "CREATE TABLE ledger (id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY)",
                    "CREATE TABLE purchase (id BIGSERIAL PRIMARY KEY, version INT, number TEXT, total INT)",
                    "CREATE TABLE inbox (id TEXT PRIMARY KEY, received TIMESTAMPTZ DEFAULT now(), result BYTEA)",
                    "CREATE TABLE complete_inbox (id TEXT PRIMARY KEY, hash BYTEA NOT NULL,"
                            + " received TIMESTAMPTZ NOT NULL DEFAULT now(), result BYTEA) WITH (fillfactor = 90)",
                    "CREATE INDEX ON complete_inbox (received)"),
            "INSERT INTO ledger DEFAULT VALUES",
            "INSERT INTO %s ON CONFLICT DO NOTHING");

    private final EmbeddedPostgres server;
    private final ProcessHandle process;

    PostgresUnderTest() throws IOException, SQLException {
        server = EmbeddedPostgres.builder()
                .setPGStartupWait(Duration.ofMinutes(2))
                .setServerConfig("fsync", "on")
                .setServerConfig("synchronous_commit", "on")
                .setServerConfig("full_page_writes", "on")
                .setServerConfig("shared_buffers", "1GB")
                .setServerConfig("maintenance_work_mem", "1GB")
                // A table that is filled in one transaction then bypasses the log.
                .setServerConfig("wal_level", "minimal")
                .setServerConfig("max_wal_senders", "0")
                .setServerConfig("max_wal_size", "8GB")
                .start();
        process = processIn(Path.of(column("", "SHOW data_directory").get(0), "postmaster.pid"));
        for (String setting : List.of("fsync", "synchronous_commit")) {
            if (!column("", "SHOW " + setting).equals(List.of("on"))) {
                throw new IllegalStateException(setting + " is off");
            }
        }
    }

    @Override
    String name() {
        return "PostgreSQL";
    }

    @Override
    int port() {
        return server.getPort();
    }

    @Override
    String url(int port, String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?user=postgres";
    }

    @Override
    Inbox.Sql inboxSql() {
        return INBOX_SQL;
    }

    @Override
    void analyze(String database) throws SQLException {
        execute(database, "ANALYZE");
    }

    /** Simulates a slower disk: the server sleeps before each flush of its log, and holds the log's lock meanwhile. */
    void delayFlushes(Duration delay) throws SQLException {
        execute("", "ALTER SYSTEM SET commit_siblings = 0");
        execute("", "ALTER SYSTEM SET commit_delay = " + delay.toNanos() / 1000);
        execute("", "SELECT pg_reload_conf()");
    }

    /**
     * Returns how often the records of the library and of the complete inbox were updated. It waits until no pool is
     * connected, because sessions report their counts late.
     */
    long updatedRecords(String database) throws SQLException {
        if (!Eventually.becomesTrue(Duration.ofSeconds(30), () -> hasNoClients(database))) {
            throw new IllegalStateException("Clients are still connected to " + database);
        }
        return number(
                database,
                "SELECT sum(n_tup_upd) FROM pg_stat_user_tables"
                        + " WHERE relname IN ('idempotency_reservation', 'complete_inbox')");
    }

    private boolean hasNoClients(String database) {
        String clients =
                "SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend' AND datname = '%s'";
        try {
            return number("", clients.formatted(database)) == 0;
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    @Override
    ProcessHandle process() {
        return process;
    }

    @Override
    long logBytes(String database) throws SQLException {
        return number(database, "SELECT pg_current_wal_insert_lsn() - '0/0'");
    }

    @Override
    long storedBytes(String database) throws SQLException {
        return number(database, "SELECT pg_total_relation_size('idempotency_reservation')");
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
