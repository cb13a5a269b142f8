// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.naming.NamingException;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.Status;

import io.idempotent.it.scenarios.Database;
import io.idempotent.it.scenarios.callers.Route.Writes;

/** The business table. */
@ApplicationScoped
public class Postings {
    @Inject
    Database database;

    @Inject
    Delivery delivery;

    @Inject
    Instance<WithJpa> jpa;

    /** Keeps the types of JPA out of this class. */
    public interface WithJpa {
        void write(String item, boolean flushes);
    }

    @PostConstruct
    void createTable() {
        database.create("posting", "id VARCHAR(40) NOT NULL, item VARCHAR(80) NOT NULL, PRIMARY KEY (item, id)");
    }

    /** JPA holds a connection from its first flush, so a write can flush or leave that to the commit. */
    void write(String item, boolean flushes) throws SQLException, NamingException {
        if (delivery.route().has(Writes.JPA) && delivery.transaction().getTransactionStatus() == Status.STATUS_ACTIVE) {
            jpa.get().write(item, flushes);
            return;
        }
        try (Connection connection = database.connection()) {
            write(item, connection);
        }
    }

    void write(String item, Connection connection) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO posting VALUES (?, ?)")) {
            insert.setString(1, UUID.randomUUID().toString());
            insert.setString(2, item);
            insert.executeUpdate();
        }
    }

    List<String> of(String event) throws SQLException {
        try (Connection connection = database.connection();
                PreparedStatement query = connection.prepareStatement("SELECT item FROM posting WHERE item LIKE ?")) {
            query.setString(1, event + "%");
            try (ResultSet rows = query.executeQuery()) {
                List<String> items = new ArrayList<>();
                while (rows.next()) {
                    items.add(rows.getString(1));
                }
                return items;
            }
        }
    }
}
