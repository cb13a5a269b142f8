// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import javax.sql.DataSource;

import io.idempotent.internal.server.jpa.JpaUnit;
import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.RedactedSqlError;
import io.idempotent.internal.support.settings.ServerLookup;

/**
 * Identifies the database to which a datasource connects.
 *
 * @param product the name and version of the database product
 * @param url the JDBC URL without parameters; empty if the driver does not report it. Never put it into a message,
 *     because some drivers have credentials in other parts of the URL
 * @param server the name that the server gives itself; empty unless its driver can fail to report the URL
 * @param catalog the connection's catalog; empty if the product has none
 */
public record DatabaseLocation(String product, String url, String server, String catalog) {
    /**
     * Connects to a datasource and returns its location. Call it outside any transaction. Returns empty if the
     * datasource does not exist or does not respond.
     *
     * @param dialects returns the dialect for a product name, or empty if the product is not supported
     */
    public static Optional<DatabaseLocation> of(
            ServerLookup server, String datasource, Function<String, Optional<Dialect>> dialects) {
        try {
            Optional<DataSource> source = DataSourceLookup.find(server, datasource);
            return source.isPresent() ? Optional.of(readLocation(source.get(), dialects)) : Optional.empty();
        } catch (SQLException | RuntimeException failure) {
            RedactedSqlError.log(
                    System.Logger.Level.DEBUG, "The datasource " + datasource + " could not be examined", failure);
            return Optional.empty();
        }
    }

    /** Does the same for the datasource of a running persistence unit. */
    public static Optional<DatabaseLocation> of(JpaUnit unit, Function<String, Optional<Dialect>> dialects) {
        try {
            Optional<DataSource> source = unit.datasource();
            return source.isPresent() ? Optional.of(readLocation(source.get(), dialects)) : Optional.empty();
        } catch (SQLException | ReflectiveOperationException | RuntimeException failure) {
            RedactedSqlError.log(System.Logger.Level.DEBUG, "A persistence unit could not be examined", failure);
            return Optional.empty();
        }
    }

    private static DatabaseLocation readLocation(DataSource source, Function<String, Optional<Dialect>> dialects)
            throws SQLException {
        try (Connection connection = source.getConnection()) {
            DatabaseMetaData about = connection.getMetaData();
            Optional<Dialect> dialect = dialects.apply(about.getDatabaseProductName());
            Optional<String> real = dialect.isPresent() ? dialect.get().realProduct(connection) : Optional.empty();
            return new DatabaseLocation(
                    real.orElse(about.getDatabaseProductName()
                            + ' '
                            + about.getDatabaseMajorVersion()
                            + '.'
                            + about.getDatabaseMinorVersion()),
                    ReportedUrl.read(about),
                    dialect.isPresent()
                            ? dialect.get().serverBehindUrl(connection).orElse("")
                            : "",
                    Objects.requireNonNullElse(connection.getCatalog(), ""));
        }
    }

    /** Returns whether two datasources share their database. */
    public boolean isSameAs(DatabaseLocation other) {
        boolean isSameServer =
                (url.isEmpty() || other.url.isEmpty()) ? server.equals(other.server) : url.equals(other.url);
        return isSameServer && product.equals(other.product) && catalog.equals(other.catalog);
    }

    @Override
    public String toString() {
        return catalog.isEmpty() ? product : product + " '" + catalog + "'";
    }
}
