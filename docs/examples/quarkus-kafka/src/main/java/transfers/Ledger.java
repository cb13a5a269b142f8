// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.math.BigDecimal;
import java.sql.SQLException;
import javax.sql.DataSource;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;

import io.quarkus.runtime.StartupEvent;

/** The business logic. It has no duplicate check of its own. */
@ApplicationScoped
public class Ledger {
    @Inject
    DataSource database;

    /** Before the consumer starts. */
    void start(@Observes @Priority(1) StartupEvent event) throws SQLException {
        try (var connection = database.getConnection();
                var create = connection.createStatement()) {
            create.execute("CREATE TABLE IF NOT EXISTS ledger (order_no VARCHAR(64), amount DECIMAL(19, 4) NOT NULL)");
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
