// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

/** The effect of an execution: a row that commits or not with its transaction. */
@ApplicationScoped
public class Effects {
    private static final String INSERT = "INSERT INTO effect (id, effect_key) VALUES (?, ?)";

    @Inject
    Database database;

    void open(@Observes Startup event) {
        // By key first: where reads take locks, a count must not come across the open effects of other keys.
        database.create("effect", "id VARCHAR(36) PRIMARY KEY, effect_key VARCHAR(255), UNIQUE (effect_key, id)");
    }

    public void add(String key) {
        database.update(INSERT, UUID.randomUUID().toString(), key);
    }

    /** Adds an effect through a connection that the caller keeps open. */
    public void add(Connection connection, String key) throws SQLException {
        try (PreparedStatement insert =
                Database.prepare(connection, INSERT, UUID.randomUUID().toString(), key)) {
            insert.executeUpdate();
        }
    }

    /**
     * Adds an effect for callers without a transaction.
     *
     * @param key of the call
     */
    @Transactional(Transactional.TxType.REQUIRES_NEW)
    public void addAlone(String key) {
        add(key);
    }

    @Transactional
    public void addInTransaction(String key, Runnable rest) {
        add(key);
        rest.run();
    }

    long count(String key) {
        return database.count("SELECT COUNT(*) FROM effect WHERE effect_key = ?", key);
    }
}
