// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench.war;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.it.bench.war.OrderApplication.Order;
import io.idempotent.it.bench.war.OrderApplication.Receipt;

/** The business logic of every endpoint, which inserts one row. */
@ApplicationScoped
public class OrderLedger {
    @Inject
    Pool pool;

    public Receipt book(Order order) throws SQLException {
        try (Connection connection = pool.connect();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO ledger DEFAULT VALUES")) {
            insert.executeUpdate();
        }
        return new Receipt(order.id(), UUID.randomUUID().toString(), order.lines());
    }
}
