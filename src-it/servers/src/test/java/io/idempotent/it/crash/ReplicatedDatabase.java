// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.crash;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import io.idempotent.testing.Eventually;
import io.idempotent.testing.Loopback;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

/** A PostgreSQL primary with an asynchronous streaming standby. It can fail over once. */
final class ReplicatedDatabase implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(2);

    private final Path primaryData;
    private final EmbeddedPostgres primary;
    private final EmbeddedPostgres standby;

    /** The binaries have no pg_basebackup, so the standby is a copy of the stopped primary. */
    private ReplicatedDatabase(Path directory) throws IOException {
        primaryData = directory.resolve("primary");
        Path standbyData = directory.resolve("standby");
        start(primaryData).close();
        try (Stream<Path> files = Files.walk(primaryData)) {
            for (Path file : files.toList()) {
                Files.copy(file, standbyData.resolve(primaryData.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        primary = start(primaryData);
        Files.createFile(standbyData.resolve("standby.signal"));
        Files.writeString(
                standbyData.resolve("postgresql.auto.conf"),
                "primary_conninfo = 'host=" + Loopback.HOST + " port=" + primary.getPort() + " user=postgres'\n");
        standby = start(standbyData);
    }

    static ReplicatedDatabase in(Path directory) {
        try {
            return new ReplicatedDatabase(directory);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static EmbeddedPostgres start(Path data) throws IOException {
        return EmbeddedPostgres.builder()
                .setDataDirectory(data)
                .setCleanDataDirectory(false)
                .setPGStartupWait(LIMIT)
                .setServerConfig("listen_addresses", Loopback.HOST)
                .setServerConfig("wal_keep_size", "1GB")
                .start();
    }

    /** Names both servers. The driver connects to the one that accepts writes. */
    String url() {
        return "jdbc:postgresql://%1$s:%2$d,%1$s:%3$d/postgres?user=postgres&targetServerType=primary&hostRecheckSeconds=0"
                .formatted(Loopback.HOST, primary.getPort(), standby.getPort());
    }

    String standbyUrl() {
        return standby.getJdbcUrl("postgres", "postgres");
    }

    /** The standby replays all that was committed so far, and receives nothing after that. */
    void beginLag() {
        // A switch flushes what was committed asynchronously.
        String position = query(primary, "SELECT pg_switch_wal()");
        awaitStandby("SELECT pg_last_wal_replay_lsn() >= '" + position + "'");
        query(standby, "ALTER SYSTEM SET primary_conninfo = ''");
        query(standby, "SELECT pg_reload_conf()");
        awaitStandby("SELECT COUNT(*) = 0 FROM pg_stat_wal_receiver");
    }

    /** kill -9 of the server and of all its sessions. */
    void killPrimary() throws IOException {
        long pid = Long.parseLong(
                Files.readAllLines(primaryData.resolve("postmaster.pid")).get(0).strip());
        ProcessHandle server = ProcessHandle.of(pid).orElseThrow();
        List<ProcessHandle> sessions = server.descendants().toList();
        server.destroyForcibly();
        sessions.forEach(ProcessHandle::destroyForcibly);
    }

    void promoteStandby() {
        query(standby, "SELECT pg_promote(false)");
        awaitStandby("SELECT NOT pg_is_in_recovery()");
    }

    private void awaitStandby(String condition) {
        if (!Eventually.becomesTrue(LIMIT, () -> query(standby, condition).equals("t"))) {
            throw new IllegalStateException("Still false on the standby: " + condition);
        }
    }

    private static String query(EmbeddedPostgres server, String sql) {
        try (Connection connection = server.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "";
            }
            ResultSet rows = statement.getResultSet();
            rows.next();
            return rows.getString(1);
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }

    @Override
    public void close() throws IOException {
        try (primary) {
            standby.close();
        }
    }
}
