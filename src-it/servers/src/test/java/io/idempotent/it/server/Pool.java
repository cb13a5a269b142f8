// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

import com.mysql.cj.jdbc.MysqlDataSource;
import com.mysql.cj.jdbc.MysqlXADataSource;
import io.idempotent.testing.Jars;
import io.idempotent.testing.TestDatabase;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.xa.PGXADataSource;

/** A connection pool on a new database. The server or the application defines it. */
public record Pool(String name, String url, boolean isXa, boolean isOfServer, Set<Option> options) {
    /** The ways in which a server's pool can differ from that server's defaults. */
    public enum Option {
        /** The pool replaces its connections after a restart of the database. Only Payara's pools have this option. */
        VALIDATION,
        /** The pool has the setting that the manual shows for its server. */
        READ_COMMITTED,
        /** The pool has MariaDB's default level. Only Open Liberty needs a setting for that, because it has its own default. */
        REPEATABLE_READ
    }

    public Pool(String name, String url, boolean isXa, boolean isOfServer) {
        this(name, url, isXa, isOfServer, Set.of());
    }

    /** Returns the eight kinds. With {@code -Dmysqld}, MySQL takes the place of MariaDB. */
    public static List<Pool> all() {
        List<Pool> pools = new ArrayList<>();
        for (TestDatabase database : List.of(TestDatabase.POSTGRESQL, TestDatabase.MARIADB)) {
            for (boolean isXa : List.of(false, true)) {
                pools.add(of(database, isXa, true));
                pools.add(of(database, isXa, false));
            }
        }
        return pools;
    }

    public static Pool of(TestDatabase database, boolean isXa, boolean isOfServer) {
        return on(database, database.newUrl(), isXa, isOfServer);
    }

    /** Returns a pool on a database that the caller has created. */
    public static Pool on(TestDatabase database, String databaseUrl, boolean isXa, boolean isOfServer) {
        String name = database + (isXa ? "-xa" : "-local") + (isOfServer ? "-server" : "-application");
        String url = database.isMySql() ? withPassword(databaseUrl) : databaseUrl;
        // MariaDB's driver has no DataSource without XA.
        return new Pool(
                name.toLowerCase(Locale.ROOT),
                isXa ? url : url.replace("jdbc:mariadb:", "jdbc:mysql:"),
                isXa,
                isOfServer);
    }

    /** Payara demands a password. Of the databases that the tests start, only MySQL checks it. */
    private static String withPassword(String url) {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE USER IF NOT EXISTS shop IDENTIFIED BY 'test'");
            statement.execute("GRANT ALL ON *.* TO shop");
            return url.replace("user=root", "user=shop&password=test&allowPublicKeyRetrieval=true");
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    public Pool named(String prefix) {
        return new Pool(prefix + "-" + name, url, isXa, isOfServer, options);
    }

    public Pool with(Option... chosen) {
        return new Pool(name, url, isXa, isOfServer, Set.of(chosen));
    }

    public Class<?> dataSource() {
        return switch (url.split(":", -1)[1]) {
            case "postgresql" -> isXa ? PGXADataSource.class : PGSimpleDataSource.class;
            case "mysql" -> isXa ? MysqlXADataSource.class : MysqlDataSource.class;
            default -> MariaDbDataSource.class;
        };
    }

    /** Returns the drivers of all kinds of pool. */
    static List<Path> allDrivers() {
        return Stream.of(PGSimpleDataSource.class, MysqlDataSource.class, MariaDbDataSource.class)
                .map(Jars::jarOf)
                .toList();
    }

    public Path driver() {
        return Jars.jarOf(dataSource());
    }

    public String user() {
        return url.replaceFirst(".*[?&]user=([^&]*).*", "$1");
    }

    public String urlInXml() {
        return url.replace("&", "&amp;");
    }
}
