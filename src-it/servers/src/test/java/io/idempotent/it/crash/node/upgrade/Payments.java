// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.crash.node.upgrade;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import org.jspecify.annotations.Nullable;

/** Books payments. Every run inserts a row with a new id. */
@ApplicationScoped
public class Payments {
    @Resource(lookup = ShopApplication.DATASOURCE)
    DataSource database;

    public record Payment(
            String id,
            BigDecimal amount,
            List<String> articles,
            @Nullable String remark) {}

    public record Receipt(String entry, String node, Payment payment) {}

    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "reserved", key = "#{payment.id}", payload = "#{payment}")
    public Receipt reserved(Payment payment) throws SQLException {
        return book(payment);
    }

    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "claimed", key = "#{payment.id}", payload = "#{payment}", durability = Durability.CLAIMED)
    public Receipt claimed(Payment payment) throws SQLException {
        return book(payment);
    }

    @Idempotent(name = "volatile", key = "#{payment.id}", payload = "#{payment}", durability = Durability.VOLATILE)
    public Receipt inRedis(Payment payment) throws SQLException {
        return book(payment);
    }

    public Receipt book(Payment payment) throws SQLException {
        Receipt receipt = new Receipt(UUID.randomUUID().toString(), System.getenv("CRASH_NODE"), payment);
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO booking VALUES (?, ?)")) {
            insert.setString(1, payment.id());
            insert.setString(2, receipt.entry());
            insert.executeUpdate();
        }
        return receipt;
    }
}
