// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.shop;

import java.sql.Connection;
import java.sql.SQLException;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

import org.hibernate.engine.jdbc.connections.spi.MultiTenantConnectionProvider;

/** Leaves each pooled connection in the schema of its last tenant, as most such providers do. */
public class SchemaConnections implements MultiTenantConnectionProvider<String> {
    private static final long serialVersionUID = 1L;

    @Override
    @SuppressWarnings("BanJNDI") // a constant
    public Connection getAnyConnection() throws SQLException {
        try {
            return InitialContext.<DataSource>doLookup(Shop.DATASOURCE).getConnection();
        } catch (NamingException unbound) {
            throw new SQLException(unbound);
        }
    }

    @Override
    public void releaseAnyConnection(Connection connection) throws SQLException {
        connection.close();
    }

    @Override
    public Connection getConnection(String tenant) throws SQLException {
        Connection connection = getAnyConnection();
        connection.setSchema(tenant);
        return connection;
    }

    @Override
    public void releaseConnection(String tenant, Connection connection) throws SQLException {
        connection.close();
    }

    @Override
    public boolean supportsAggressiveRelease() {
        return true;
    }

    @Override
    public boolean isUnwrappableAs(Class<?> type) {
        return type.isInstance(this);
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        return type.cast(this);
    }
}
