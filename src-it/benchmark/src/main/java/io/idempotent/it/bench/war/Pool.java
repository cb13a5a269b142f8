// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench.war;

import java.sql.Connection;
import java.sql.SQLException;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Looks the datasource up once. Payara would otherwise spend much of each request on that. */
@ApplicationScoped
public class Pool {
    private DataSource database;

    @Inject
    @SuppressWarnings("BanJNDI") // The name comes from the WAR's own settings.
    void lookUp(@ConfigProperty(name = "idempotent.datasource") String name) throws NamingException {
        database = InitialContext.doLookup(name);
    }

    public Connection connect() throws SQLException {
        return database.getConnection();
    }
}
