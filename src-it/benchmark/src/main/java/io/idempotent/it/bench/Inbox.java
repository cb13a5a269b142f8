// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

/** What an application would write by hand, without payload comparison, leases or expiry. */
@ApplicationScoped
public class Inbox {
    @Inject
    DataSource source;

    private String insertOne = "";

    @Inject
    Ledger ledger;

    /** The statements that differ between databases. {@code insertIfAbsent} has a {@code %s} for the table and its values. */
    public record Sql(List<String> tables, String book, String insertIfAbsent) {}

    @Inject
    void prepare(Sql sql) {
        insertOne = sql.insertIfAbsent().formatted("inbox (id) VALUES (?)");
    }

    @Transactional(rollbackOn = Exception.class)
    public void withoutDeduplication() throws SQLException {
        ledger.book();
    }

    @Transactional(rollbackOn = Exception.class)
    public void receive(String key) throws SQLException {
        if (insert(key)) {
            ledger.book();
        }
    }

    @Transactional(rollbackOn = Exception.class)
    public void receiveAll(List<String> keys) throws SQLException {
        for (String key : keys) {
            if (insert(key)) {
                ledger.book();
            }
        }
    }

    private boolean insert(String key) throws SQLException {
        try (Connection connection = source.getConnection();
                PreparedStatement insert = connection.prepareStatement(insertOne)) {
            insert.setString(1, key);
            return insert.executeUpdate() == 1;
        }
    }
}
