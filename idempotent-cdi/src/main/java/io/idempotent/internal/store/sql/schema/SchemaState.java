// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Function;
import javax.sql.DataSource;

import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.Migration;
import io.idempotent.internal.store.sql.statement.TableNames;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.tx.ContainerTransactions;
import io.idempotent.internal.tx.OwnTransactions;
import io.idempotent.internal.value.outcome.OutcomeCipher;

/**
 * The state of the library's tables, which shows whether the application's own migration tool may still have to create
 * or change them. Determining the state changes nothing in the database.
 */
public enum SchemaState {
    /**
     * The datasource is not bound yet. It has a JNDI name that the application may define, and some servers bind such
     * names late in the deployment. Or it is a bean that cannot be created yet, for example because such a server
     * cannot inject its {@code @Resource} fields.
     */
    UNBOUND,

    /** The datasource gives no connection, for example because its database is down. */
    UNREACHABLE,
    /** At least one of the library's tables, or the configured schema, does not exist. */
    MISSING,

    /** The tables exist, but differ from the current scripts. */
    OUTDATED,

    /**
     * The inspection has failed. A migration may be changing a table at this moment, or there is a problem that no
     * migration fixes. Such a problem is reported when the database is opened.
     */
    UNKNOWN,

    /** Nothing is left to migrate. */
    SETTLED;

    /**
     * Inspects the tables and returns their state. The caller's transaction is suspended meanwhile, because a query on
     * a missing table could abort it.
     *
     * @param server where to look for the datasource
     * @param datasource the name of the datasource
     * @param settings the application's settings
     * @param dialects returns the dialect for a JDBC product name
     * @return the state
     */
    public static SchemaState of(
            ServerLookup server, String datasource, Settings settings, Function<String, Dialect> dialects) {
        Optional<DataSource> source;
        try {
            source = DataSourceLookup.find(server, datasource);
        } catch (RuntimeException reportedWhenOpened) {
            return UNBOUND;
        }
        if (source.isEmpty()) {
            return DataSourceLookup.mayBeBoundLater(datasource) ? UNBOUND : UNKNOWN;
        }
        try {
            return server.bean(ContainerTransactions.class)
                    .map(OwnTransactions::new)
                    .orElseThrow()
                    .suspending(() -> {
                        Connection connection;
                        try {
                            connection = source.get().getConnection();
                        } catch (SQLException down) {
                            return UNREACHABLE;
                        } catch (RuntimeException reportedWhenOpened) {
                            // The container creates a normal-scoped bean only at its first call.
                            return DataSourceLookup.isJndiName(datasource) ? UNKNOWN : UNBOUND;
                        }
                        try (connection) {
                            Dialect dialect =
                                    dialects.apply(connection.getMetaData().getDatabaseProductName());
                            TableNames unqualified = TableNames.with(settings.tablePrefix());
                            TableNames names = settings.schemaName().isPresent()
                                    ? HomeSchema.named(
                                            connection,
                                            unqualified,
                                            settings.schemaName().get())
                                    : unqualified;
                            return of(new Tables(connection, dialect, names), settings);
                        }
                    });
        } catch (HomeSchema.MissingSchemaException notYet) {
            return MISSING;
        } catch (Exception reportedWhenOpened) {
            return UNKNOWN;
        }
    }

    private static SchemaState of(Tables tables, Settings settings) throws SQLException {
        for (String table : TableNames.with(settings.tablePrefix()).tables()) {
            if (!tables.exists(table)) {
                return MISSING;
            }
        }
        for (Migration migration : Migration.values()) {
            if (!tables.differences(migration).isEmpty()) {
                return OUTDATED;
            }
        }
        int overhead = OutcomeCipher.overhead(settings.encryption());
        return tables.differences(settings.maxResult(), overhead, "").isEmpty() ? SETTLED : OUTDATED;
    }
}
