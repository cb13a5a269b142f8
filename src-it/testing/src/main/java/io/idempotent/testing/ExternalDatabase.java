// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The server that {@code -Djdbc.url} names, with the credentials of an administrator. It takes the place of the {@link TestDatabase} that
 * behaves most like it. Each test gets a new schema, database or user there, which is dropped when the process ends.
 */
final class ExternalDatabase {
    private static final Optional<ExternalDatabase> CONFIGURED =
            Optional.ofNullable(System.getProperty("jdbc.url")).map(ExternalDatabase::droppingAtExit);

    private final String url;
    private final String product;
    private final Queue<Scratch> created = new ConcurrentLinkedQueue<>();

    /** An empty place for tables: its URL, and the statements that create and drop it. */
    private record Scratch(String url, List<String> create, List<String> drop) {}

    private ExternalDatabase(String url) {
        this.url = url;
        this.product = url.replaceFirst("(?s)jdbc:(\\w+):.*", "$1");
    }

    private static ExternalDatabase droppingAtExit(String url) {
        ExternalDatabase database = new ExternalDatabase(url);
        Runtime.getRuntime().addShutdownHook(new Thread(database::dropAll));
        return database;
    }

    static boolean isConfigured() {
        return CONFIGURED.isPresent();
    }

    /** The configured server, if it runs under this name. */
    static Optional<ExternalDatabase> inPlaceOf(TestDatabase database) {
        return CONFIGURED.filter(external -> external.replaces() == database);
    }

    /** Whether the URL begins with {@code jdbc:} and this. */
    boolean is(String subprotocol) {
        return product.equals(subprotocol);
    }

    private TestDatabase replaces() {
        return switch (product) {
            case "postgresql" -> TestDatabase.POSTGRESQL;
            case "mariadb", "mysql" -> TestDatabase.MARIADB;
            case "h2" -> TestDatabase.H2;
            case "oracle" -> TestDatabase.H2_ORACLE;
            case "sqlserver", "hsqldb" -> TestDatabase.HSQLDB;
            case "db2", "derby" -> TestDatabase.DERBY;
            default -> throw unsupported();
        };
    }

    String newUrl() {
        Scratch scratch =
                scratch("idem_" + UUID.randomUUID().toString().replace("-", "").substring(0, 20));
        execute(scratch.create());
        created.add(scratch);
        return is("postgresql") ? TestDatabase.prepared(scratch.url(), "CREATE SCHEMA scratch") : scratch.url();
    }

    private Scratch scratch(String name) {
        String upper = name.toUpperCase(Locale.ROOT);
        String password = "p" + UUID.randomUUID().toString().replace("-", "").substring(0, 20);
        List<String> createSchema = List.of("CREATE SCHEMA " + name);
        List<String> dropSchema = List.of("DROP SCHEMA " + name + " CASCADE");
        return switch (product) {
            // A schema is not enough: startup looks for the library's tables in all schemas of its database.
            case "postgresql" ->
                new Scratch(
                        ofDatabase(name) + "&currentSchema=scratch",
                        List.of("CREATE DATABASE " + name),
                        List.of("DROP DATABASE " + name + " WITH (FORCE)"));
            case "mariadb", "mysql" ->
                new Scratch(ofDatabase(name), List.of("CREATE DATABASE " + name), List.of("DROP DATABASE " + name));
            case "h2" -> new Scratch(url + ";SCHEMA=" + upper, createSchema, dropSchema);
            case "oracle" ->
                new Scratch(
                        "jdbc:oracle:thin:" + name + "/" + password + url.substring(url.indexOf('@')),
                        List.of(
                                "CREATE USER " + name + " IDENTIFIED BY " + password,
                                "GRANT CREATE SESSION, CREATE TABLE, CREATE SEQUENCE, UNLIMITED TABLESPACE TO " + name),
                        List.of("DROP USER " + name + " CASCADE"));
            case "sqlserver" ->
                new Scratch(
                        url.replaceFirst(";$", "") + ";databaseName=" + name,
                        List.of(
                                // The collation differs from the server's default, as it often does in production.
                                "CREATE DATABASE " + name + " COLLATE Latin1_General_100_CI_AS",
                                "ALTER DATABASE " + name + " SET READ_COMMITTED_SNAPSHOT ON"),
                        List.of(
                                "ALTER DATABASE " + name + " SET SINGLE_USER WITH ROLLBACK IMMEDIATE",
                                "DROP DATABASE " + name));
            case "db2" ->
                new Scratch(
                        url + (url.endsWith(";") ? "" : ":") + "currentSchema=" + upper + ";",
                        createSchema,
                        List.of("BEGIN DECLARE s, t VARCHAR(128); SET s = 'SYSTOOLS'; SET t = '" + upper + "';"
                                + " CALL SYSPROC.ADMIN_DROP_SCHEMA('" + upper + "', NULL, s, t); END"));
            case "hsqldb" ->
                new Scratch(
                        url + ";user=" + upper + ";password=" + password,
                        List.of(
                                "CREATE SCHEMA " + name,
                                "CREATE USER " + name + " PASSWORD '" + password + "' ADMIN",
                                "ALTER USER " + name + " SET INITIAL SCHEMA " + name),
                        List.of("DROP SCHEMA " + name + " CASCADE", "DROP USER " + name));
            // It cannot drop a schema that has tables.
            case "derby" -> new Scratch(url + ";user=" + name, createSchema, List.of());
            default -> throw unsupported();
        };
    }

    /** With a query, since tests append parameters. */
    private String ofDatabase(String name) {
        return (url.contains("?") ? url : url + "?").replaceFirst("(//[^/?]*)[^?]*", "$1/" + name);
    }

    private IllegalArgumentException unsupported() {
        return new IllegalArgumentException("jdbc.url names no database that the library supports");
    }

    private void dropAll() {
        for (Scratch scratch = created.poll(); scratch != null; scratch = created.poll()) {
            try {
                execute(scratch.drop());
            } catch (IllegalStateException failure) {
                System.err.println(scratch.drop() + " failed: " + failure.getMessage());
            }
        }
    }

    private void execute(List<String> statements) {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
