// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.ZoneId;
import java.util.UUID;

/** The databases that the durable tier is proven on, and how they differ for the tests themselves. */
public enum TestDatabase {
    H2("BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY") {
        @Override
        String newLocalUrl() {
            return "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
        }

        @Override
        public String inZone(String url, String zone) {
            return url + ";TIME ZONE=" + zone;
        }

        @Override
        public String retype(String column, String type) {
            return "ALTER COLUMN " + column + " " + type + " NOT NULL";
        }

        @Override
        public String lockTimeout() {
            return "CALL LOCK_TIMEOUT()";
        }

        @Override
        public String statementTimeout() {
            return "SELECT SETTING_VALUE FROM INFORMATION_SCHEMA.SETTINGS WHERE SETTING_NAME = 'QUERY_TIMEOUT'";
        }

        @Override
        public String silenceTimeout() {
            return "SELECT 0";
        }
    },
    POSTGRESQL("BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY") {
        @Override
        String newLocalUrl() {
            return Postgres.newUrl();
        }

        @Override
        public String inZone(String url, String zone) {
            return url + "&options=-c%20TimeZone=" + zone;
        }

        @Override
        public String retype(String column, String type) {
            return "ALTER COLUMN " + column + " TYPE " + type;
        }

        @Override
        public String lockTimeout() {
            return "SELECT setting FROM pg_settings WHERE name = 'lock_timeout'";
        }

        @Override
        public String statementTimeout() {
            return "SELECT setting FROM pg_settings WHERE name = 'statement_timeout'";
        }

        @Override
        public String silenceTimeout() {
            return "SELECT setting FROM pg_settings WHERE name = 'idle_in_transaction_session_timeout'";
        }
    },
    MARIADB("BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY") {
        @Override
        String newLocalUrl() {
            return MariaDb.newUrl();
        }

        @Override
        public String inZone(String url, String zone) {
            String offset = ZoneId.of(zone).getRules().getOffset(Instant.EPOCH).getId();
            return url + "&sessionVariables=time_zone='" + (isMySql() ? offset.replace("+", "%2B") : offset) + "'";
        }

        @Override
        public String retype(String column, String type) {
            return "MODIFY COLUMN " + column + " " + type + " NOT NULL";
        }

        @Override
        public String lockTimeout() {
            return "SELECT @@SESSION.innodb_lock_wait_timeout";
        }

        @Override
        public String statementTimeout() {
            return "SELECT @@SESSION." + (isMySql() ? "max_execution_time" : "max_statement_time");
        }

        @Override
        public String silenceTimeout() {
            return isMySql()
                    ? "SELECT IF(@@SESSION.wait_timeout = @@GLOBAL.wait_timeout, 0, @@SESSION.wait_timeout)"
                    : "SELECT @@SESSION.idle_transaction_timeout";
        }
    },
    /** Its reads take locks, and a lock timeout rolls back the whole transaction. */
    DERBY("BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY") {
        @Override
        String newLocalUrl() {
            System.setProperty("derby.stream.error.method", "java.io.OutputStream.nullOutputStream");
            String url = "jdbc:derby:memory:" + UUID.randomUUID();
            prepared(
                    url + ";create=true",
                    "CALL SYSCS_UTIL.SYSCS_SET_DATABASE_PROPERTY('derby.locks.waitTimeout', '3')",
                    "CALL SYSCS_UTIL.SYSCS_SET_DATABASE_PROPERTY('derby.locks.deadlockTimeout', '1')",
                    "CALL SYSCS_UTIL.SYSCS_SET_DATABASE_PROPERTY('derby.language.sequence.preallocator', '1000000000')");
            return url;
        }
    },
    HSQLDB("BIGINT GENERATED ALWAYS AS IDENTITY (START WITH 1) PRIMARY KEY") {
        @Override
        String newLocalUrl() {
            return "jdbc:hsqldb:mem:" + UUID.randomUUID() + ";hsqldb.tx=mvcc";
        }
    },
    /** See {@link OracleStandIn}. */
    H2_ORACLE("NUMBER(19) GENERATED ALWAYS AS IDENTITY PRIMARY KEY") {
        @Override
        String newLocalUrl() {
            return OracleStandIn.newUrl();
        }
    };

    private final String generatedKey;

    TestDatabase(String generatedKey) {
        this.generatedKey = generatedKey;
    }

    /** Returns whether the portable dialect serves this database. It may need the statement timeout to end a wait for a lock. */
    public boolean isPortable() {
        return this == DERBY || this == HSQLDB || this == H2_ORACLE;
    }

    /** Whether {@link MySql} runs under this name. */
    public boolean isMySql() {
        return (this == MARIADB && MySql.replacesMariaDb()) || isExternal("mysql");
    }

    /** A new, empty database. */
    public final String newUrl() {
        return ExternalDatabase.inPlaceOf(this).map(ExternalDatabase::newUrl).orElseGet(this::newLocalUrl);
    }

    /** The same on a server that the tests start. */
    abstract String newLocalUrl();

    /** Returns a new database of {@link #MARIADB}. It has its own server, unless the tests use an {@link ExternalDatabase}. */
    public static String newUrlOfUnsharedMariaDb() {
        return ExternalDatabase.inPlaceOf(MARIADB).map(ExternalDatabase::newUrl).orElseGet(MariaDb::newUrlOnOwnServer);
    }

    /** Returns a new database that has the name of the given one of {@link #MARIADB}, but is on a server of its own. */
    public static String newNamesakeOnUnsharedMariaDb(String url) {
        String name = url.replaceFirst("[^?]*/(\\w+).*", "$1");
        return prepared(MariaDb.newUrlOnOwnServer(), "CREATE DATABASE " + name)
                .replaceFirst("/\\w+\\?", "/" + name + "?");
    }

    /** Whether the tests are to run on this database, given {@code -Djdbc.url} and {@code -Dmysqld}. */
    public boolean isWanted() {
        return ExternalDatabase.isConfigured()
                ? ExternalDatabase.inPlaceOf(this).isPresent()
                : isMySql() || !MySql.replacesMariaDb();
    }

    /** Whether an {@link ExternalDatabase} with such a URL runs under this name. */
    public boolean isExternal(String subprotocol) {
        return ExternalDatabase.inPlaceOf(this)
                .filter(external -> external.is(subprotocol))
                .isPresent();
    }

    /** The same for sessions in a time zone. */
    public String inZone(String url, String zone) {
        throw onlyTuned();
    }

    /** The rest of an ALTER TABLE that gives a mandatory column another type. */
    public String retype(String column, String type) {
        throw onlyTuned();
    }

    /** Asks how long the session waits for locks. */
    public String lockTimeout() {
        throw onlyTuned();
    }

    /** Asks after how long the session gives its statements up. */
    public String statementTimeout() {
        throw onlyTuned();
    }

    /** Asks after how long the session's transaction is given up when it says nothing; 0 is the server's default. */
    public String silenceTimeout() {
        throw onlyTuned();
    }

    /** The type of a primary key that the database generates. */
    public String generatedKey() {
        return isExternal("sqlserver") ? "BIGINT IDENTITY PRIMARY KEY" : generatedKey;
    }

    private UnsupportedOperationException onlyTuned() {
        return new UnsupportedOperationException("Only tests of the tuned dialects ask this, not " + this);
    }

    /** Runs statements in a database, and returns its URL. */
    static String prepared(String url, String... statements) {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
            return url;
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
