// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.idempotent.it.ChildProcess;
import io.idempotent.it.server.BuildOutputs;
import io.idempotent.it.server.Pool;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Loopback;
import io.idempotent.testing.TestDatabase;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

/** A database server that no other test uses, and whose commits survive {@code kill -9}. */
abstract sealed class DatabaseServer implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(4);

    /** Starts PostgreSQL or MariaDB. With {@code -Dmysqld}, MySQL takes the place of MariaDB. */
    static DatabaseServer start(TestDatabase product) throws Exception {
        return product == TestDatabase.POSTGRESQL ? new Postgres() : new InnoDb();
    }

    abstract TestDatabase product();

    abstract String url();

    /** Kills the server, and returns when it has started again on the same files and port. */
    abstract void crash() throws IOException;

    @Override
    public abstract void close() throws IOException;

    /** Returns a pool on a new database. */
    final Pool newPool(String name) throws SQLException {
        String database = name.toLowerCase(Locale.ROOT).replaceAll("\\W", "_");
        Tables.execute(url(), "CREATE DATABASE " + database);
        return Pool.on(product(), url().replaceFirst("/\\w+\\?", "/" + database + "?"), false, true)
                .named(database);
    }

    /** Sends {@code kill -9} to a server and its children. */
    private static void kill(ProcessHandle server) {
        List<ProcessHandle> all =
                Stream.concat(Stream.of(server), server.descendants()).toList();
        all.forEach(ProcessHandle::destroyForcibly);
        // A dead process has no command, even if its parent has not yet collected it.
        Eventually.holds(
                LIMIT, () -> all.stream().allMatch(one -> one.info().command().isEmpty()));
    }

    private static final class Postgres extends DatabaseServer {
        private final Path data = BuildOutputs.newDirectory("postgres").resolve("data");
        private final int port = Loopback.freePort();
        private EmbeddedPostgres server = launch();

        Postgres() throws IOException {}

        private EmbeddedPostgres launch() throws IOException {
            return EmbeddedPostgres.builder()
                    .setDataDirectory(data)
                    .setCleanDataDirectory(false)
                    .setPort(port)
                    .setPGStartupWait(LIMIT)
                    .setServerConfig("listen_addresses", Loopback.HOST)
                    .setServerConfig("unix_socket_directories", "")
                    .setServerConfig("synchronous_commit", "on")
                    .start();
        }

        @Override
        TestDatabase product() {
            return TestDatabase.POSTGRESQL;
        }

        @Override
        String url() {
            return "jdbc:postgresql://%s:%d/postgres?user=postgres".formatted(Loopback.HOST, port);
        }

        @Override
        void crash() throws IOException {
            Path pidFile = data.resolve("postmaster.pid");
            kill(ProcessHandle.of(
                            Long.parseLong(Files.readAllLines(pidFile).get(0).strip()))
                    .orElseThrow());
            Files.delete(pidFile);
            server.close();
            server = launch();
        }

        @Override
        public void close() throws IOException {
            server.close();
        }
    }

    private static final class InnoDb extends DatabaseServer {
        /** Each of seven editions fills a pool of 32 connections on both nodes, and the checker needs some more. */
        private static final int MAX_CONNECTIONS = 600;

        private final String url = TestDatabase.newUrlOfUnsharedMariaDb();
        private final List<String> command = new ArrayList<>();
        private ProcessHandle process = findProcess();

        InnoDb() throws SQLException {
            // The other tests' servers do without this default, and so lose the commits of the last second.
            Tables.execute(url, "SET GLOBAL innodb_flush_log_at_trx_commit = 1");
            Tables.execute(url, "SET GLOBAL max_connections = " + MAX_CONNECTIONS);
            command.add(process.info().command().orElseThrow());
            command.addAll(argumentsOf(process));
            command.add("--innodb-flush-log-at-trx-commit=1");
            command.add("--max-connections=" + MAX_CONNECTIONS);
        }

        private ProcessHandle findProcess() {
            String port = "--port=" + url.replaceFirst(".*:(\\d+)/.*", "$1");
            return ProcessHandle.current()
                    .descendants()
                    .filter(child -> argumentsOf(child).contains(port))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("This test kills only a server that it has started"));
        }

        private static List<String> argumentsOf(ProcessHandle process) {
            return process.info().arguments().map(List::of).orElse(List.of());
        }

        @Override
        TestDatabase product() {
            return TestDatabase.MARIADB;
        }

        @Override
        String url() {
            return url;
        }

        @Override
        void crash() throws IOException {
            kill(process);
            Path log = BuildOutputs.newDirectory("innodb").resolve("server.log");
            ChildProcess restarted = ChildProcess.start(new ProcessBuilder(command), log);
            process = restarted.handle();
            if (!Eventually.becomesTrue(LIMIT, () -> !restarted.isAlive() || responds()) || !restarted.isAlive()) {
                throw new IOException("The database does not start again:\n" + restarted.lastLines(20));
            }
        }

        private boolean responds() {
            try (Connection connection = DriverManager.getConnection(url)) {
                return connection.isValid(0);
            } catch (SQLException notYet) {
                return false;
            }
        }

        @Override
        public void close() {
            kill(process);
        }
    }
}
