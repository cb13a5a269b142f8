// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench.war;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import jakarta.ws.rs.ClientErrorException;

import io.idempotent.it.bench.war.OrderApplication.Order;

/**
 * The hand-written rival over HTTP. It commits the key with a hash of the order first, and stores the response in the
 * order's transaction. Its table has an index for a purge.
 */
@ApplicationScoped
public class ReservingInbox {
    static final String STORE = "UPDATE complete_inbox SET result = ? WHERE id = ?";

    private static final int IN_PROGRESS = 409;
    private static final int KEY_REUSED = 422;

    private final Jsonb json = JsonbBuilder.create();

    @Inject
    Pool pool;

    @Inject
    OrderLedger ledger;

    /** Does a request's work, stores the body of its response, and returns that body. */
    public interface Booking {
        byte[] run() throws SQLException;
    }

    /** Books or replays an order. A record's string has all of its values, and is cheaper to hash than JSON. */
    static byte[] runOnce(ReservingInbox inbox, String key, Order order, Booking booking) throws SQLException {
        return runOnce(inbox, key, order.toString().getBytes(StandardCharsets.UTF_8), booking);
    }

    /** Books or replays. It is static, so that its calls pass the interceptors of the inbox's client proxy. */
    static byte[] runOnce(ReservingInbox inbox, String key, byte[] content, Booking booking) throws SQLException {
        if (!inbox.reserve(key, content)) {
            return inbox.replay(key, content);
        }
        try {
            return booking.run();
        } catch (SQLException | RuntimeException failure) {
            inbox.release(key);
            throw failure;
        }
    }

    @Transactional(rollbackOn = Exception.class)
    public byte[] inTransaction(Booking booking) throws SQLException {
        return booking.run();
    }

    public byte[] serialize(Object result) {
        return json.toJson(result).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns whether the key is new. */
    @Transactional(value = TxType.REQUIRES_NEW, rollbackOn = Exception.class)
    public boolean reserve(String key, byte[] content) throws SQLException {
        return update("INSERT INTO complete_inbox (id, hash) VALUES (?, ?) ON CONFLICT DO NOTHING", key, hash(content));
    }

    /** Returns the response's body. It is serialized only once, for the table and for the client. */
    @Transactional(rollbackOn = Exception.class)
    public byte[] bookAndStore(String key, Order order) throws SQLException {
        byte[] response = serialize(ledger.book(order));
        update(STORE, response, key);
        return response;
    }

    @Transactional(rollbackOn = Exception.class)
    public void release(String key) throws SQLException {
        update("DELETE FROM complete_inbox WHERE id = ? AND result IS NULL", key);
    }

    /** Returns the stored body, or rejects the duplicate. */
    public byte[] replay(String key, byte[] content) throws SQLException {
        try (Connection connection = pool.connect();
                PreparedStatement select = connection.prepareStatement(
                        "SELECT hash, result FROM complete_inbox WHERE id = ? AND result IS NOT NULL")) {
            select.setString(1, key);
            try (ResultSet row = select.executeQuery()) {
                if (!row.next()) {
                    throw new ClientErrorException(IN_PROGRESS);
                }
                if (!Arrays.equals(row.getBytes("hash"), hash(content))) {
                    throw new ClientErrorException(KEY_REUSED);
                }
                return row.getBytes("result");
            }
        }
    }

    /** Returns whether the statement has changed a row. */
    private boolean update(String sql, Object... parameters) throws SQLException {
        try (Connection connection = pool.connect();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            return statement.executeUpdate() == 1;
        }
    }

    private static byte[] hash(byte[] content) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(content);
        } catch (NoSuchAlgorithmException impossible) {
            throw new AssertionError(impossible);
        }
    }
}
