// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * A real MySQL with MySQL's own driver. It takes MariaDB's place in the tests where {@code -Dmysqld} names the program, which the
 * build does not bring.
 */
public final class MySql {
    /** The system property with the path of the server. */
    private static final String PROGRAM = "mysqld";

    private static final Duration START_LIMIT = Duration.ofMinutes(4);

    private MySql() {}

    public static boolean replacesMariaDb() {
        return System.getProperty(PROGRAM) != null;
    }

    /** Starts a server that keeps its files in a directory, and returns its port. */
    public static int start(Path directory, List<String> options) throws IOException {
        if (run(directory, options, "--initialize-insecure").onExit().join().exitValue() != 0) {
            throw new IOException("MySQL cannot be installed; its log is in " + directory);
        }
        int port = Loopback.freePort();
        Process server = run(directory, options, "--port=" + port);
        Eventually.holds(START_LIMIT, () -> !server.isAlive() || answers(port));
        if (!server.isAlive()) {
            throw new IOException("MySQL does not start; its log is in " + directory);
        }
        return port;
    }

    private static Process run(Path directory, List<String> options, String task) throws IOException {
        ProcessBuilder program = new ProcessBuilder(
                System.getProperty(PROGRAM),
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + directory.resolve("data"),
                "--tmpdir=" + directory,
                "--socket=",
                "--loose-mysqlx=OFF",
                "--skip-log-bin",
                task);
        program.command().addAll(options);
        return program.redirectErrorStream(true)
                .redirectOutput(directory.resolve("mysqld.log").toFile())
                .start();
    }

    private static boolean answers(int port) {
        try (Connection connection = DriverManager.getConnection(url(port, ""))) {
            return connection.isValid(0);
        } catch (SQLException notYet) {
            return false;
        }
    }

    public static String url(int port, String database) {
        return "jdbc:mysql://127.0.0.1:" + port + "/" + database + "?user=root&sslMode=DISABLED";
    }
}
