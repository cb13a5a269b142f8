// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A MariaDB Galera cluster on loopback, from Debian's packages {@code mariadb-server-core} and {@code galera-4}. */
public final class Galera implements AutoCloseable {
    private static final Path SERVER = Path.of("/usr/sbin/mariadbd");
    private static final Path PROVIDER = Path.of("/usr/lib/galera/libgalera_smm.so");
    private static final Duration START_LIMIT = Duration.ofMinutes(3);

    /** The second node starts from a copy of the first, so the state transfer passes only its position. */
    private static final String STATE_TRANSFER = """
            #!/bin/sh
            position=$(dirname "$0")/position
            while [ $# -gt 0 ]; do
              case $1 in --role) role=$2 ;; --gtid) gtid=$2 ;; esac
              shift
            done
            if [ "$role" = joiner ]; then
              mkfifo "$position" && echo "ready 127.0.0.1" && cat "$position"
            else
              echo "$gtid 0" >"$position" && echo "done $gtid"
            fi
            """;

    private final List<Integer> ports = List.of(Loopback.freePort(), Loopback.freePort());
    private final List<Process> nodes = new ArrayList<>();

    private Galera() {}

    public static boolean isInstalled() {
        return Files.exists(SERVER) && Files.exists(PROVIDER);
    }

    /** Starts two nodes that both take writes. */
    public static Galera start() throws IOException {
        Path directory = ServerDirectory.create("galera");
        Path script = Files.writeString(directory.resolve("wsrep_sst_empty"), STATE_TRANSFER);
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        Galera cluster = new Galera();
        String first = freeAddress();
        cluster.startNode(directory, freeAddress(), "");
        Process seed = cluster.nodes.remove(0);
        seed.destroy();
        seed.onExit().join();
        copy(directory.resolve("node0"), directory.resolve("node1"));
        cluster.startNode(directory, first, "");
        cluster.startNode(directory, freeAddress(), first);
        return cluster;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private static String freeAddress() {
        return Loopback.HOST + ":" + Loopback.freePort();
    }

    private void startNode(Path directory, String address, String peer) throws IOException {
        int index = nodes.size();
        Path data = directory.resolve("node" + index);
        Files.createDirectories(data.resolve("mysql"));
        Files.createDirectories(data.resolve("shop"));
        ProcessBuilder program = new ProcessBuilder(
                SERVER.toString(),
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + data,
                "--socket=",
                "--bind-address=" + Loopback.HOST,
                "--port=" + ports.get(index),
                "--skip-grant-tables",
                "--skip-name-resolve",
                "--innodb-log-file-size=16M",
                "--innodb-flush-log-at-trx-commit=0",
                "--innodb-autoinc-lock-mode=2",
                "--binlog-format=ROW",
                "--wsrep-on",
                "--wsrep-sync-wait=7",
                "--wsrep-provider=" + PROVIDER,
                "--wsrep-sst-method=empty",
                "--wsrep-node-address=" + address,
                "--wsrep-cluster-address=gcomm://" + peer,
                "--wsrep-provider-options=gcache.size=8M;gmcast.listen_addr=tcp://%s;ist.recv_addr=%s"
                        .formatted(address, freeAddress()));
        program.environment().put("PATH", directory + ":" + System.getenv("PATH"));
        Process node = program.redirectErrorStream(true)
                .redirectOutput(data.resolve("server.log").toFile())
                .start();
        Watchdog.over(node.toHandle());
        nodes.add(node);
        Eventually.holds(START_LIMIT, () -> !node.isAlive() || isReady(index));
        if (!node.isAlive()) {
            throw new IOException("Galera does not start; its log is in " + data);
        }
    }

    private boolean isReady(int node) {
        try {
            execute(node, "SELECT * FROM mysql.wsrep_cluster");
            return true;
        } catch (SQLException notYet) {
            return false;
        }
    }

    /** Runs a statement on a new connection, after the node has applied all earlier commits of the cluster. */
    public void execute(int node, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url(node));
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the URL of node 0 or 1. */
    public String url(int node) {
        return "jdbc:mariadb://" + Loopback.HOST + ":" + ports.get(node) + "/shop?user=root&sslMode=DISABLED";
    }

    @Override
    public void close() {
        nodes.forEach(Process::destroyForcibly);
    }
}
