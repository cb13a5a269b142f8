// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;
import java.sql.*;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.*;
import jakarta.enterprise.event.*;

/** The business logic of the tutorial, in plain JDBC. Its rows show how often a method ran. */
@ApplicationScoped
public class Ledger {
    @Resource(lookup = "java:comp/DefaultDataSource") // on Quarkus and Helidon: @jakarta.inject.Inject
    DataSource database;

    void start(@Observes Startup event) throws SQLException {
        try (var connection = database.getConnection();
                var create = connection.createStatement()) {
            create.execute("CREATE TABLE ledger (order_no VARCHAR(64), amount DECIMAL(19, 4))");
        } catch (SQLException notCreated) {
            rows(""); // This throws unless an earlier deployment has created the table.
        }
    }

    public void add(String order, BigDecimal amount) {
        try (var connection = database.getConnection();
                var insert = connection.prepareStatement("INSERT INTO ledger (order_no, amount) VALUES (?, ?)")) {
            insert.setString(1, order);
            insert.setBigDecimal(2, amount);
            insert.executeUpdate();
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    public int rows(String order) {
        try (var connection = database.getConnection();
                var count = connection.prepareStatement("SELECT COUNT(*) FROM ledger WHERE order_no = ?")) {
            count.setString(1, order);
            try (var rows = count.executeQuery()) {
                rows.next();
                return rows.getInt(1);
            }
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
