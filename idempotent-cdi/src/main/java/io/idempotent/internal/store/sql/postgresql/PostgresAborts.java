// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.postgresql;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.idempotent.internal.store.sql.AbortWatch;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;

/**
 * Finds the transactions that an SQL error has aborted on PostgreSQL. This class is tested with pgJDBC 42.7, also
 * behind the AWS wrapper 4.3. Startup warns if a driver does not expose the transaction state. Thread-safe.
 */
final class PostgresAborts {
    private static final String DRIVERS_CONNECTION = "org.postgresql.core.BaseConnection";
    private static final String STATE_GETTER = "getTransactionState";

    /**
     * Lists the transactions of this database user that an SQL error has aborted. The query also returns a row "own"
     * for the current session; if that row is missing, the list must not be trusted. On a replica or a YugabyteDB node
     * the query deliberately returns no row at all, because such a server shows only its local sessions.
     */
    private static final Sql ABORTED = Sql.of(Locks.NONE, """
            SELECT CASE WHEN state = 'active' THEN 'own' ELSE concat(pid, '/', EXTRACT(EPOCH FROM state_change)) END
            FROM pg_stat_activity
            WHERE usename = session_user AND datname = current_database()
              AND (state IN ('idle in transaction (aborted)', 'disabled') OR pid = pg_backend_pid())
              AND NOT pg_is_in_recovery() AND version() NOT LIKE '%-YB-%'""");

    private final Map<Class<?>, Method> stateGetters = new ConcurrentHashMap<>();

    /**
     * Returns an identifier for each aborted transaction in the other sessions of this database user. Throws if the
     * server does not show all sessions.
     */
    static List<String> list(Session session) throws SQLException {
        List<String> found = new ArrayList<>(session.find(ABORTED, row -> row.getString(1), Parameters.NONE));
        if (!found.remove("own")) {
            throw new SQLException("pg_stat_activity does not show the state of all sessions");
        }
        return found;
    }

    /**
     * Returns a test that asks the driver for the state of the connection's transaction. The test needs the driver's
     * own connection, because the pool's handle is closed before the commit. Not every pool unwraps its handle, so this
     * method creates an SQL array instead. The array's result set leads to the connection of pgJDBC, or of a driver
     * that wraps pgJDBC.
     */
    Supplier<AbortWatch.State> watch(Connection handle) throws SQLException {
        try (ResultSet none = handle.createArrayOf("int8", new Long[0]).getResultSet()) {
            Connection pooled = none.getStatement().getConnection();
            Method getter = stateGetters.computeIfAbsent(pooled.getClass(), PostgresAborts::findStateGetter);
            Object own = pooled.unwrap(getter.getDeclaringClass());
            return () -> switch (readState(getter, own)) {
                case "IDLE" -> AbortWatch.State.UNUSED;
                case "FAILED" -> AbortWatch.State.ABORTED;
                default -> AbortWatch.State.OPEN;
            };
        }
    }

    private static Method findStateGetter(Class<?> connection) {
        try {
            return connection.getMethod(STATE_GETTER);
        } catch (NoSuchMethodException wrapper) {
            try {
                // The connection is not pgJDBC's own, but belongs to a driver that wraps pgJDBC. Load pgJDBC's
                // interface with that driver's class loader, because a server may hide pgJDBC from the application's
                // class loader.
                return Class.forName(DRIVERS_CONNECTION, false, connection.getClassLoader())
                        .getMethod(STATE_GETTER);
            } catch (ReflectiveOperationException other) {
                throw hidesState(connection, other);
            }
        }
    }

    private static String readState(Method getter, Object connection) {
        try {
            return getter.invoke(connection).toString();
        } catch (ReflectiveOperationException other) {
            throw hidesState(connection.getClass(), other);
        }
    }

    private static IllegalStateException hidesState(Class<?> connection, Exception cause) {
        return new IllegalStateException(connection.getName() + " does not expose the state of its transaction", cause);
    }
}
