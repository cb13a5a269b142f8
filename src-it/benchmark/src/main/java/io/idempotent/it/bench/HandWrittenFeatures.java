// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Supplier;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

/** What an application on PostgreSQL would write in place of each feature. Only the path of a first call is here. */
@ApplicationScoped
public class HandWrittenFeatures {
    static final List<String> TABLES = List.of(
            "CREATE TABLE resource (name TEXT PRIMARY KEY)",
            "CREATE TABLE job (name TEXT PRIMARY KEY, due TIMESTAMPTZ NOT NULL, ended TIMESTAMPTZ)",
            "CREATE TABLE counter (name TEXT PRIMARY KEY, last BIGINT NOT NULL)");

    @Inject
    DataSource source;

    @Inject
    Ledger ledger;

    @Transactional(value = TxType.REQUIRES_NEW, rollbackOn = Exception.class)
    public boolean reserve(String key, byte[] payload) throws SQLException, NoSuchAlgorithmException {
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(payload);
        return update("INSERT INTO complete_inbox (id, hash) VALUES (?, ?) ON CONFLICT DO NOTHING", key, hash);
    }

    @Transactional(rollbackOn = Exception.class)
    public void complete(String key, Supplier<byte[]> result) throws SQLException {
        ledger.book();
        update("UPDATE complete_inbox SET result = ? WHERE id = ?", result.get(), key);
    }

    public void addResource(String name) throws SQLException {
        update("INSERT INTO resource VALUES (?)", name);
    }

    @Transactional(rollbackOn = Exception.class)
    public void underLock(String name) throws SQLException {
        number("SELECT 1 FROM resource WHERE name = ? FOR UPDATE", name);
        ledger.book();
    }

    /** Returns whether the job was due. */
    @Transactional(value = TxType.REQUIRES_NEW, rollbackOn = Exception.class)
    public boolean beginJob(String name) throws SQLException {
        return update(
                "INSERT INTO job (name, due) VALUES (?, now() + INTERVAL '1 hour')"
                        + " ON CONFLICT (name) DO UPDATE SET due = excluded.due WHERE job.due <= now()",
                name);
    }

    @Transactional(rollbackOn = Exception.class)
    public void runJob(String name) throws SQLException {
        ledger.book();
        update("UPDATE job SET ended = now() WHERE name = ?", name);
    }

    @Transactional(value = TxType.REQUIRES_NEW, rollbackOn = Exception.class)
    public long nextNumber(String series) throws SQLException {
        return number(
                "INSERT INTO counter VALUES (?, 1) ON CONFLICT (name) DO UPDATE SET last = counter.last + 1 RETURNING last",
                series);
    }

    private boolean update(String sql, Object... parameters) throws SQLException {
        try (Connection connection = source.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int index = 0; index < parameters.length; index++) {
                statement.setObject(index + 1, parameters[index]);
            }
            return statement.executeUpdate() == 1;
        }
    }

    private long number(String sql, String name) throws SQLException {
        try (Connection connection = source.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, name);
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                return row.getLong(1);
            }
        }
    }
}
