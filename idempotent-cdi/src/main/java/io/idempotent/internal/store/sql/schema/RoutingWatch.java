// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.idempotent.internal.store.sql.Route;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.SqlFailures;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;

/**
 * The {@link Route} of an application without {@code TenantDatabases}, which is expected to use one database. It warns
 * if a connection leads to another database than the one that startup has checked. It compares the URL and the catalog,
 * which drivers usually know without a round trip. If a driver does not report the URL, the server is asked for its name.
 * A failover then looks like a second database. But the catalog alone would miss tenants whose databases have the same
 * name, and their keys could then be reserved in the wrong database.
 */
final class RoutingWatch implements Route {
    private static final Problem SECOND_DATABASE = new Problem(
            Message.ROUTING_DATASOURCE,
            "idempotent.datasource",
            "routes to more than one database, but there is no TenantDatabases bean. Only the database that it selects without a"
                    + " tenant is looked after. In the others, tables are not created or migrated, leases are not renewed, so a"
                    + " long call can run twice, calls in doubt are not reconciled, expired records are not purged, and the console"
                    + " and metrics miss their records. Without a TenantResolver, tenants also share their keys in Redis."
                    + " With idempotent.sql.group-reservations, a key can be reserved in the wrong database, so this node stops grouping."
                    + " Provide a TenantResolver and a bean of type io.idempotent.spi.TenantDatabases; see"
                    + " docs/operations/multi-tenancy.md#a-database-per-tenant. A new resolver changes all keys, so"
                    + " deploy it when no retry is pending");

    private static final int MOST_CONNECTIONS = 1000;

    private final SqlDatabase database;
    private final boolean isSchemaConfigured;
    private final Consumer<Problem> warnings;
    private final Optional<Address> first;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /** Holds the servers' names by the URL that the driver has made up for a connection, so that each is asked once. */
    private final Map<String, String> servers = new ConcurrentHashMap<>();

    /** A driver may build its URL anew for each question, which can take a quarter of a call's time in Java. */
    private final Map<Connection, String> urls = Collections.synchronizedMap(new WeakHashMap<>());

    /** Identifies the database of a connection, by its {@link ReportedUrl} or its server's name, and by its catalog. */
    private record Address(String server, String catalog) {}

    private RoutingWatch(
            SqlDatabase database, boolean isSchemaConfigured, Consumer<Problem> warnings, Connection connection)
            throws SQLException {
        this.database = database;
        this.isSchemaConfigured = isSchemaConfigured;
        this.warnings = warnings;
        this.first = readAddress(connection);
    }

    /**
     * Makes the given {@link SqlDatabase} warn if its datasource ever leads to a second database. All later connections
     * are compared with the one that the calling thread gets now.
     */
    static void watch(SqlDatabase database, boolean isSchemaConfigured, Consumer<Problem> warnings)
            throws SQLException {
        try (Connection connection = database.source().getConnection()) {
            database.routeBy(new RoutingWatch(database, isSchemaConfigured, warnings, connection));
        }
    }

    @Override
    public boolean isFixed() {
        return !hasWarned.get();
    }

    @Override
    public void arrivedAt(Connection connection) throws SQLException {
        if (hasWarned.get() || first.isEmpty()) {
            return;
        }
        if (readAddress(connection).filter(other -> !other.equals(first.get())).isPresent()) {
            if (!isSchemaConfigured) {
                // The schema was detected in the first database, and may not exist in this one. So stop qualifying the
                // table names.
                database.useTables(database.tableNames().unqualified());
            }
            if (hasWarned.compareAndSet(false, true)) {
                warnings.accept(SECOND_DATABASE);
            }
        }
    }

    /**
     * Returns the URL and catalog of a connection, or empty if they cannot be read. The catalog is ignored if the
     * schema of the library's tables is configured. Some databases call a schema a catalog, and an application may
     * switch it for each tenant. That is harmless then, because the statements name the configured schema.
     */
    private Optional<Address> readAddress(Connection connection) throws SQLException {
        try {
            return Optional.of(new Address(
                    identifyServer(connection), isSchemaConfigured ? "" : String.valueOf(connection.getCatalog())));
        } catch (SQLException broken) {
            // Reading the catalog may have sent a query, which may have received the error for a rollback or a
            // failover. The server sends such an error only once, so rethrow it; otherwise the transaction would not
            // learn of it.
            if (SqlFailures.isLockConflict(broken) || SqlFailures.isOutage(broken)) {
                throw broken;
            }
            return Optional.empty(); // the next statement on this connection reports the error
        }
    }

    private String identifyServer(Connection connection) throws SQLException {
        DatabaseMetaData about = connection.getMetaData();
        String url = readUrl(about);
        if (!url.isEmpty()) {
            return url;
        }
        String generated = String.valueOf(about.getURL());
        String server = servers.get(generated);
        if (server == null) {
            // A pool replaces its connections from time to time, and nothing reports that.
            if (servers.size() >= MOST_CONNECTIONS) {
                servers.clear();
            }
            server = database.dialect().serverBehindUrl(connection).orElse("");
            servers.put(generated, server);
        }
        return server;
    }

    /** The metadata leads past the handle of most pools, to the connection that the pool reuses. */
    private String readUrl(DatabaseMetaData about) throws SQLException {
        Connection pooled = about.getConnection();
        String url = urls.get(pooled);
        if (url == null) {
            url = ReportedUrl.read(about);
            urls.put(pooled, url);
        }
        return url;
    }
}
