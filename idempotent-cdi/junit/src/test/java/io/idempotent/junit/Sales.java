// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit;

import java.sql.SQLException;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/** The business logic of these tests, on plain JDBC. */
@RequestScoped
class Sales {
    @Resource(lookup = "java:app/jdbc/shop")
    DataSource writer;

    @Inject
    @Named("reports")
    DataSource reader;

    @Inject
    Event<Sold> events;

    record Sold(String id) {}

    @Transactional
    @Idempotent(name = "sell", key = "#{id}", retention = "30d")
    public void sell(String id) throws SQLException {
        try (var connection = writer.getConnection();
                var insert = connection.prepareStatement("INSERT INTO sale VALUES (?)")) {
            insert.setString(1, id);
            insert.executeUpdate();
        }
        events.fire(new Sold(id));
    }

    public int rows(String table) throws SQLException {
        try (var connection = reader.getConnection();
                var query = connection.createStatement();
                var count = query.executeQuery("SELECT COUNT(*) FROM " + table)) {
            count.next();
            return count.getInt(1);
        }
    }
}
