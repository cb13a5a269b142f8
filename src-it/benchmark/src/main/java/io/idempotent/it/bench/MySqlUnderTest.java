// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.stream.Stream;

import io.idempotent.testing.MySql;
import org.apache.commons.io.FileUtils;

/** The MySQL that {@code -Dmysqld} names, with its own driver. */
final class MySqlUnderTest extends InnoDbUnderTest {
    private final Path directory = Files.createTempDirectory("mysql");
    private final int port;
    private final ProcessHandle process;

    MySqlUnderTest() throws IOException, SQLException {
        port = MySql.start(
                directory,
                Stream.concat(OPTIONS.stream(), Stream.of("--innodb-redo-log-capacity=512M"))
                        .toList());
        process = processIn(Path.of(column("", "SELECT @@pid_file").get(0)));
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    }

    @Override
    String name() {
        return "MySQL";
    }

    @Override
    int port() {
        return port;
    }

    @Override
    String url(int port, String database) {
        return MySql.url(port, database);
    }

    @Override
    String xaDataSource() {
        return "com.mysql.cj.jdbc.MysqlXADataSource";
    }

    @Override
    ProcessHandle process() {
        return process;
    }

    @Override
    long logBytes(String database) throws SQLException {
        return number(
                database,
                "SELECT variable_value FROM performance_schema.global_status WHERE variable_name = 'Innodb_redo_log_current_lsn'");
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly();
        process.onExit().join();
        FileUtils.deleteDirectory(directory.toFile());
    }
}
