// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql.schema;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;

import io.idempotent.internal.settings.ServerLookup;
import io.idempotent.internal.sql.RedactedSqlError;

/**
 * Identifies the database to which a datasource connects. Two datasources with equal locations share their database.
 *
 * @param product the name and version of the database product
 * @param url the JDBC URL without parameters. Never put it into a message, because some drivers have credentials in
 *     other parts of the URL
 * @param catalog the connection's catalog; empty if the product has none
 */
public record DatabaseLocation(String product, String url, String catalog) {
    /**
     * Connects to a datasource and returns its location. Call it outside any transaction. Returns empty if the
     * datasource does not exist or does not respond.
     */
    public static Optional<DatabaseLocation> of(ServerLookup server, String datasource) {
        try {
            Optional<DataSource> source = DataSources.find(server, datasource);
            return source.isPresent() ? Optional.of(of(source.get())) : Optional.empty();
        } catch (SQLException | RuntimeException failure) {
            RedactedSqlError.log(
                    System.Logger.Level.DEBUG, "The datasource " + datasource + " could not be examined", failure);
            return Optional.empty();
        }
    }

    private static DatabaseLocation of(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection()) {
            DatabaseMetaData about = connection.getMetaData();
            return new DatabaseLocation(
                    about.getDatabaseProductName()
                            + ' '
                            + about.getDatabaseMajorVersion()
                            + '.'
                            + about.getDatabaseMinorVersion(),
                    String.valueOf(about.getURL()).replaceFirst("[?;].*", ""),
                    Objects.requireNonNullElse(connection.getCatalog(), ""));
        }
    }

    @Override
    public String toString() {
        return catalog.isEmpty() ? product : product + " '" + catalog + "'";
    }
}
