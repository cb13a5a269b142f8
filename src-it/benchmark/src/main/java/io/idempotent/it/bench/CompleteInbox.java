// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.transaction.Transactional;

/** A hand-written inbox that is fit for production: it compares a hash of the payload, stores the result, and has an index for a purge. */
@ApplicationScoped
public class CompleteInbox {
    private final Jsonb json = JsonbBuilder.create();
    private final List<String> insertsByRows = new ArrayList<>();

    @Inject
    DataSource source;

    @Inject
    Ledger ledger;

    @Inject
    void prepare(Inbox.Sql sql) {
        for (int rows = 0; rows <= Way.BATCH; rows++) {
            insertsByRows.add(sql.insertIfAbsent()
                    .formatted("complete_inbox (id, hash) VALUES "
                            + String.join(",", Collections.nCopies(rows, "(?,?)"))));
        }
    }

    @Transactional(rollbackOn = Exception.class)
    public void receive(String key, String payload) throws SQLException {
        if (insert(List.of(key), payload)) {
            ledger.book();
        } else {
            read(key, payload);
        }
    }

    @Transactional(rollbackOn = Exception.class)
    public Shop.Receipt receiveWithResult(String key, String payload) throws SQLException {
        return insert(List.of(key), payload)
                ? bookAndStore(key)
                : read(key, payload).orElseThrow();
    }

    /** One statement for all keys. A batch with a duplicate rolls back, for its caller to receive the messages one by one. */
    @Transactional(rollbackOn = Exception.class)
    public void receiveAll(List<String> keys, String payload) throws SQLException {
        if (!insert(keys, payload)) {
            throw new IllegalStateException("The batch has a duplicate");
        }
        for (int i = 0; i < keys.size(); i++) {
            ledger.book();
        }
    }

    @Transactional(value = Transactional.TxType.REQUIRES_NEW, rollbackOn = Exception.class)
    public boolean reserve(String key, String payload) throws SQLException {
        return insert(List.of(key), payload);
    }

    @Transactional(rollbackOn = Exception.class)
    public Shop.Receipt complete(String key) throws SQLException {
        return bookAndStore(key);
    }

    public Optional<Shop.Receipt> read(String key, String payload) throws SQLException {
        try (Connection connection = source.getConnection();
                PreparedStatement select =
                        connection.prepareStatement("SELECT hash, result FROM complete_inbox WHERE id = ?")) {
            select.setString(1, key);
            try (ResultSet row = select.executeQuery()) {
                row.next();
                if (!Arrays.equals(row.getBytes(1), hash(payload))) {
                    throw new IllegalArgumentException("The key was used with another payload");
                }
                return Optional.ofNullable(row.getBytes(2))
                        .map(result -> json.fromJson(new String(result, StandardCharsets.UTF_8), Shop.Receipt.class));
            }
        }
    }

    private boolean insert(List<String> keys, String payload) throws SQLException {
        try (Connection connection = source.getConnection();
                PreparedStatement insert = connection.prepareStatement(insertsByRows.get(keys.size()))) {
            for (int i = 0; i < keys.size(); i++) {
                insert.setString(2 * i + 1, keys.get(i));
                insert.setBytes(2 * i + 2, hash(payload));
            }
            return insert.executeUpdate() == keys.size();
        }
    }

    private Shop.Receipt bookAndStore(String key) throws SQLException {
        Shop.Receipt receipt = ledger.book();
        try (Connection connection = source.getConnection();
                PreparedStatement update =
                        connection.prepareStatement("UPDATE complete_inbox SET result = ? WHERE id = ?")) {
            update.setBytes(1, json.toJson(receipt).getBytes(StandardCharsets.UTF_8));
            update.setString(2, key);
            update.executeUpdate();
        }
        return receipt;
    }

    private static byte[] hash(String payload) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(payload.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException impossible) {
            throw new AssertionError(impossible);
        }
    }
}
