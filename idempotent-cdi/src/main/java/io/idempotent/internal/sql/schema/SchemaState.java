// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.sql.DataSource;

import io.idempotent.internal.result.OutcomeCipher;
import io.idempotent.internal.settings.ServerLookup;
import io.idempotent.internal.settings.Settings;
import io.idempotent.internal.sql.Dialect;
import io.idempotent.internal.sql.Migration;
import io.idempotent.internal.sql.TableNames;
import io.idempotent.internal.tx.ContainerTransactions;
import io.idempotent.internal.tx.OwnTransactions;

/** What the application's migrations may still have to do for the library. Finding it out changes nothing in the database. */
public enum SchemaState {
    /** The datasource has a JNDI name of the application, which some servers bind late in the deployment. */
    UNBOUND,

    /** A table does not exist. */
    MISSING,

    /** The tables exist, but differ from the current scripts. */
    OUTDATED,

    /** Nothing is left to migrate, or something is wrong that no migration fixes. Opening the database tells which. */
    SETTLED;

    /**
     * Inspects the tables, outside of the caller's transaction, which a query of a missing table could abort.
     *
     * @param server where to look for the datasource
     * @param datasource its name
     * @param settings the application's settings
     * @param dialects returns the dialect for a JDBC product name
     * @return the state
     */
    public static SchemaState of(
            ServerLookup server, String datasource, Settings settings, Function<String, Dialect> dialects) {
        Optional<DataSource> source = DataSources.find(server, datasource);
        if (source.isEmpty()) {
            return DataSources.mayBeBoundLater(datasource) ? UNBOUND : SETTLED;
        }
        try {
            return server.bean(ContainerTransactions.class)
                    .map(OwnTransactions::new)
                    .orElseThrow()
                    .suspending(() -> {
                        try (Connection connection = source.get().getConnection()) {
                            Dialect dialect =
                                    dialects.apply(connection.getMetaData().getDatabaseProductName());
                            TableNames names = settings.schemaName().isPresent()
                                    ? HomeSchema.named(
                                            connection, settings.schemaName().get())
                                    : TableNames.UNQUALIFIED;
                            return of(new Tables(connection, dialect, names), settings);
                        }
                    });
        } catch (HomeSchema.MissingSchemaException notYet) {
            return MISSING;
        } catch (Exception reportedWhenOpened) {
            return SETTLED;
        }
    }

    private static SchemaState of(Tables tables, Settings settings) throws SQLException {
        for (String table : List.of(TableNames.RESERVATION, "idempotency_lease", TableNames.SERIES)) {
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
