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

import com.mysql.cj.jdbc.MysqlDataSource;
import com.mysql.cj.jdbc.MysqlXADataSource;
import io.idempotent.testing.Jars;
import io.idempotent.testing.TestDatabase;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.xa.PGXADataSource;

/** A connection pool on a new database. The server or the application defines it. */
public record Pool(String name, String url, boolean isXa, boolean isOfServer) {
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
        String name = database + (isXa ? "-xa" : "-local") + (isOfServer ? "-server" : "-application");
        String url = database.isMySql() ? withPassword(database.newUrl()) : database.newUrl();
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
        return new Pool(prefix + "-" + name, url, isXa, isOfServer);
    }

    public Class<?> dataSource() {
        return switch (url.split(":", -1)[1]) {
            case "postgresql" -> isXa ? PGXADataSource.class : PGSimpleDataSource.class;
            case "mysql" -> isXa ? MysqlXADataSource.class : MysqlDataSource.class;
            default -> MariaDbDataSource.class;
        };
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
