// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;

import org.h2.api.ErrorCode;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.jspecify.annotations.Nullable;

/**
 * H2 in Oracle mode behind a driver that reports Oracle's name and error codes, so that the library's entry and DDL for Oracle run.
 * As on Oracle, empty values are NULL, and only the query timeout ends a wait for a lock. The parser, the lock manager and
 * the driver are still H2's.
 */
public final class OracleStandIn extends org.h2.Driver {
    private static final String PREFIX = "jdbc:oracle-stand-in:";
    private static final Map<Integer, Integer> CODES =
            Map.of(ErrorCode.DUPLICATE_KEY_1, 1, ErrorCode.DEADLOCK_1, 60, ErrorCode.LOCK_TIMEOUT_1, 1013);
    private static final Map<String, Object> PRODUCT =
            Map.of("getDatabaseProductName", "Oracle", "getDatabaseMajorVersion", 19, "getDatabaseMinorVersion", 0);

    /** For a statement without a query timeout. */
    private static final int FOR_EVER_SECONDS = 600;

    static {
        try {
            DriverManager.registerDriver(new OracleStandIn());
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** A new database, whose sessions are not in UTC. */
    static String newUrl() {
        String url = PREFIX + "jdbc:h2:mem:" + UUID.randomUUID()
                + ";MODE=Oracle;DEFAULT_NULL_ORDERING=HIGH;DB_CLOSE_DELAY=-1;TIME ZONE=Asia/Kolkata";
        String self = OracleStandIn.class.getName();
        return TestDatabase.prepared(
                        url,
                        "CREATE ALIAS SYS_EXTRACT_UTC FOR '" + self + ".utc'",
                        "CREATE SCHEMA SYS",
                        "CREATE VIEW SYS.ALL_TABLES AS SELECT table_schema AS owner, table_name FROM INFORMATION_SCHEMA.TABLES",
                        "CREATE VIEW SYS.ALL_SYNONYMS AS SELECT synonym_schema AS owner, synonym_name, synonym_for_schema AS table_owner,"
                                + " synonym_for AS table_name FROM INFORMATION_SCHEMA.SYNONYMS",
                        "CREATE VIEW SYS.ALL_USERS AS SELECT schema_name AS username, CASE WHEN schema_name IN ('SYS', 'SYSTEM')"
                                + " THEN 'Y' ELSE 'N' END AS oracle_maintained FROM INFORMATION_SCHEMA.SCHEMATA",
                        "CREATE ALIAS LENGTHB FOR '" + self + ".lengthb'",
                        "CREATE SCHEMA DBMS_LOB",
                        "CREATE ALIAS DBMS_LOB.SUBSTR FOR '" + self + ".substr'",
                        "CREATE TABLE NLS_DATABASE_PARAMETERS (parameter VARCHAR(99), \"VALUE\" VARCHAR(99))",
                        "INSERT INTO NLS_DATABASE_PARAMETERS VALUES ('NLS_CHARACTERSET', 'AL32UTF8')")
                + ";NON_KEYWORDS=VALUE";
    }

    /** SYS_EXTRACT_UTC. */
    public static LocalDateTime utc(OffsetDateTime time) {
        return time.withOffsetSameInstant(ZoneOffset.UTC).toLocalDateTime();
    }

    /** LENGTHB, for which H2 converts a text to UTF-8. */
    public static @Nullable Integer lengthb(byte @Nullable [] value) {
        return value == null ? null : value.length;
    }

    /** DBMS_LOB.SUBSTR. */
    public static byte @Nullable [] substr(byte @Nullable [] value, int amount, int offset) {
        return value == null || offset > value.length
                ? null
                : Arrays.copyOfRange(value, offset - 1, Math.min(value.length, offset - 1 + amount));
    }

    @Override
    public boolean acceptsURL(String url) {
        return url.startsWith(PREFIX);
    }

    @Override
    public @Nullable Connection connect(String url, Properties properties) throws SQLException {
        if (!acceptsURL(url)) {
            return null;
        }
        JdbcConnection real = (JdbcConnection) DriverManager.getConnection(url.substring(PREFIX.length()), properties);
        return (Connection) new Disguise(real, (SessionLocal) real.getSession()).as(Connection.class);
    }

    /** A connection, its metadata, or one of its statements. */
    private static final class Disguise implements InvocationHandler {
        private final Object real;
        private final SessionLocal session;
        private int queryTimeout;

        Disguise(Object real, SessionLocal session) {
            this.real = real;
            this.session = session;
        }

        Object as(Class<?> type) {
            return Proxy.newProxyInstance(OracleStandIn.class.getClassLoader(), new Class<?>[] {type}, this);
        }

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            String name = method.getName();
            if (PRODUCT.containsKey(name)) {
                return PRODUCT.get(name);
            }
            if (name.equals("prepareStatement")
                    && arguments.length == 2
                    && ((String) arguments[0]).startsWith("INSERT INTO \"")) {
                // For generated keys, Oracle's driver takes a quoted schema for the table: see OracleDriverTest.
                throw new SQLException("ORA-04043: object does not exist", "42000", 4043);
            }
            if (name.equals("setQueryTimeout")) {
                queryTimeout = (int) arguments[0];
                return null;
            }
            if (name.equals("getQueryTimeout")) {
                return queryTimeout;
            }
            if (name.startsWith("execute")) {
                session.setLockTimeout(1000 * (queryTimeout == 0 ? FOR_EVER_SECONDS : queryTimeout));
            }
            if (name.equals("execute") && arguments != null) {
                arguments[0] = ((String) arguments[0]).replace("IDENTITY (ORDER)", "IDENTITY"); // H2 has no cluster
            }
            boolean isEmpty = name.equals("setBytes") && Arrays.equals((byte[]) arguments[1], new byte[0]);
            Object result = delegate(method, isEmpty ? new Object[] {arguments[0], null} : arguments);
            return result instanceof Statement || result instanceof DatabaseMetaData
                    ? new Disguise(result, session).as(method.getReturnType())
                    : result;
        }

        private Object delegate(Method method, Object[] arguments) throws Throwable {
            try {
                return method.invoke(real, arguments);
            } catch (InvocationTargetException failure) {
                if (failure.getCause() instanceof SQLException error && CODES.containsKey(error.getErrorCode())) {
                    throw new SQLException(error.getMessage(), "72000", CODES.get(error.getErrorCode()));
                }
                throw failure.getCause();
            }
        }
    }
}
