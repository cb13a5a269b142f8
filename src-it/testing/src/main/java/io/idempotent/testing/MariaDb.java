// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;

import ch.vorburger.exec.ManagedProcessException;
import ch.vorburger.mariadb4j.DB;
import ch.vorburger.mariadb4j.DBConfiguration;
import ch.vorburger.mariadb4j.DBConfigurationBuilder;

/** A real MariaDB, or {@link MySql}, started when the first test of this process asks for it and ended with the process. */
final class MariaDb {
    /** Nothing needs to survive a crash of the machine. */
    private static final List<String> SMALL = List.of(
            "--bind-address=127.0.0.1",
            "--max-connections=400",
            "--innodb-buffer-pool-size=64M",
            // On a busy machine, a driver that is still loading its classes may need more than the default of ten
            // seconds.
            "--connect-timeout=120",
            "--innodb-flush-method=nosync",
            "--innodb-flush-log-at-trx-commit=0",
            "--innodb-doublewrite=0");

    private static final int START_LIMIT_MILLIS = 240_000;

    private static final int PORT = started();

    private MariaDb() {}

    private static int started() {
        if ("fast".equals(System.getProperty("tests.tier"))) {
            throw new IllegalStateException(
                    "mvn verify starts no MariaDB: tag this test as slow, and run it with -Pfull");
        }
        try {
            Path directory = ServerDirectory.create("mariadb");
            Watchdog.over(directory);
            if (MySql.replacesMariaDb()) {
                return MySql.start(directory, SMALL);
            }
            DBConfigurationBuilder settings = DBConfigurationBuilder.newBuilder();
            settings.setPort(0);
            settings.setBaseDir(directory.resolve("base").toFile());
            settings.setDataDir(directory.resolve("data").toFile());
            SMALL.forEach(settings::addArg);
            // It then needs no system tables, whose installation takes seconds.
            settings.addArg("--skip-grant-tables");
            settings.addArg("--innodb-log-file-size=16M");
            settings.addArg("--skip-name-resolve");
            settings.addArg("--debug-no-sync");
            settings.addArg("--skip-ssl"); // a certificate of its own costs seconds at the start
            if (System.getProperty("user.name").equals("root")) {
                settings.addArg("--user=root"); // it refuses to run as root by accident
            }
            new Server(settings.build()).start();
            return settings.getPort();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** One that may take its time to start, on a busy machine. */
    private static final class Server extends DB {
        Server(DBConfiguration settings) throws ManagedProcessException {
            super(settings);
            dbStartMaxWaitInMS = START_LIMIT_MILLIS;
            prepareDirectories();
            unpackEmbeddedDb();
        }
    }

    /** A database of its own. */
    static String newUrl() {
        return createDatabase(PORT);
    }

    /** Returns a database on another server, which no other test uses. That server also ends with the process. */
    static String newUrlOnOwnServer() {
        return createDatabase(started());
    }

    private static String createDatabase(int port) {
        String name = "d" + UUID.randomUUID().toString().replace("-", "");
        try (Connection connection = DriverManager.getConnection(url(port, ""));
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE " + name);
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
        return url(port, name);
    }

    private static String url(int port, String database) {
        return MySql.replacesMariaDb()
                ? MySql.url(port, database)
                : "jdbc:mariadb://127.0.0.1:" + port + "/" + database + "?user=root&sslMode=DISABLED";
    }
}
