// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package orders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import javax.sql.DataSource;

import jakarta.inject.Inject;

import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.Retries;
import orders.contract.Order;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@IdempotentTest
class OrderDeskTest {
    @Inject
    OrderDesk desk;

    @Inject
    DataSource database;

    @BeforeEach
    void fillStock() throws IOException, SQLException {
        try (var connection = database.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(Files.readString(Path.of("setup/schema.sql")));
            statement.execute("INSERT INTO stock VALUES ('tea', 10)");
        }
    }

    @Test
    void order_isSafeToRetry() throws Exception {
        var order = new Order();
        order.setArticle("tea");
        order.setQuantity(1);

        Retries.assertSafe(() -> desk.place("request-1", order), this::countOrders);
    }

    private int countOrders() throws SQLException {
        try (var connection = database.getConnection();
                var statement = connection.createStatement();
                var rows = statement.executeQuery("SELECT COUNT(*) FROM orders")) {
            rows.next();
            return rows.getInt(1);
        }
    }
}
