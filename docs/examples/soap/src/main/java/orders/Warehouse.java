// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package orders;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;

/** Writes orders and stock in the caller's transaction. */
@ApplicationScoped
public class Warehouse {
    @Resource(lookup = "java:comp/DefaultDataSource")
    DataSource database;

    /** Returns the number of the new order. */
    long book(String article, int quantity) throws OutOfStockException {
        try (var connection = database.getConnection()) {
            long number = insertOrder(connection, article, quantity);
            takeStock(connection, article, quantity);
            return number;
        } catch (SQLException failure) {
            throw new IllegalStateException("The order could not be booked", failure);
        }
    }

    private static long insertOrder(Connection connection, String article, int quantity) throws SQLException {
        try (var insert = connection.prepareStatement(
                "INSERT INTO orders (article, quantity) VALUES (?, ?)", new String[] {"number"})) {
            insert.setString(1, article);
            insert.setInt(2, quantity);
            insert.executeUpdate();
            try (var row = insert.getGeneratedKeys()) {
                row.next();
                return row.getLong(1);
            }
        }
    }

    private static void takeStock(Connection connection, String article, int quantity)
            throws SQLException, OutOfStockException {
        try (var update = connection.prepareStatement(
                "UPDATE stock SET available = available - ? WHERE article = ? AND available >= ?")) {
            update.setInt(1, quantity);
            update.setString(2, article);
            update.setInt(3, quantity);
            if (update.executeUpdate() == 0) {
                throw new OutOfStockException();
            }
        }
    }
}
