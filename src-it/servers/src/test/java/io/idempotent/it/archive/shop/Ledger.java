// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.shop;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

import io.idempotent.Idempotent;
import io.idempotent.spi.Monitoring;

/** Writes to the table of the first migration. */
@Path("ledger")
@Produces("text/plain")
@ApplicationScoped
public class Ledger {
    @Resource(lookup = Shop.DATASOURCE)
    DataSource database;

    @Inject
    Monitoring monitoring;

    /** What the readiness check reports. */
    @GET
    public String readiness() {
        return monitoring.stores().toString();
    }

    /** Returns the number of rows afterwards. */
    @POST
    @Path("{key}")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "book", key = "#{key}")
    public String book(@PathParam("key") String key) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO ledger (text) VALUES (?)")) {
            insert.setString(1, key);
            insert.executeUpdate();
        }
        return String.valueOf(count(database, "ledger"));
    }

    static long count(DataSource database, String table) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement count = connection.prepareStatement("SELECT COUNT(*) FROM " + table);
                ResultSet rows = count.executeQuery()) {
            rows.next();
            return rows.getLong(1);
        }
    }
}
