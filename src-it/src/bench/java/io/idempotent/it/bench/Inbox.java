// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.transaction.Transactional;

/** What an application would write by hand, without payload comparison, leases or expiry. */
@ApplicationScoped
public class Inbox {
    private final Jsonb json = JsonbBuilder.create();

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
    public Shop.Receipt receiveWithResult(String key) throws SQLException {
        return insert(key) ? bookAndStore(key) : read(key);
    }

    @Transactional(rollbackOn = Exception.class)
    public void receiveAll(List<String> keys) throws SQLException {
        for (String key : keys) {
            if (insert(key)) {
                ledger.book();
            }
        }
    }

    /** The placeholder, which other callers see while the work runs. */
    @Transactional(value = Transactional.TxType.REQUIRES_NEW, rollbackOn = Exception.class)
    public boolean reserve(String key) throws SQLException {
        return insert(key);
    }

    @Transactional(rollbackOn = Exception.class)
    public Shop.Receipt complete(String key) throws SQLException {
        return bookAndStore(key);
    }

    public Shop.Receipt read(String key) throws SQLException {
        try (Connection connection = source.getConnection();
                PreparedStatement select = connection.prepareStatement("SELECT result FROM inbox WHERE id = ?")) {
            select.setString(1, key);
            try (ResultSet row = select.executeQuery()) {
                row.next();
                return json.fromJson(new String(row.getBytes(1), StandardCharsets.UTF_8), Shop.Receipt.class);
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

    private Shop.Receipt bookAndStore(String key) throws SQLException {
        Shop.Receipt receipt = ledger.book();
        try (Connection connection = source.getConnection();
                PreparedStatement update = connection.prepareStatement("UPDATE inbox SET result = ? WHERE id = ?")) {
            update.setBytes(1, json.toJson(receipt).getBytes(StandardCharsets.UTF_8));
            update.setString(2, key);
            update.executeUpdate();
        }
        return receipt;
    }
}
