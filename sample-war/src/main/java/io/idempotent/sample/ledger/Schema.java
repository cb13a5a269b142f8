// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample.ledger;

import java.util.Map;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** The application's tables. */
@ApplicationScoped
class Schema {
    private static final String ENTRY = " (id VARCHAR(36) PRIMARY KEY, book VARCHAR(16) NOT NULL,"
            + " order_no VARCHAR(64) NOT NULL, amount DECIMAL(19, 4) NOT NULL, currency VARCHAR(3) NOT NULL, ";

    /** The ledger has no unique constraint on the notification: it would hide what the library does. */
    private static final Map<String, String> TABLES = Map.of(
            "ledger",
                    ENTRY
                            + "document_no VARCHAR(64) NOT NULL, channel VARCHAR(32) NOT NULL, notify_id VARCHAR(255) NOT NULL, paid_at VARCHAR(40) NOT NULL,"
                            + " booked_at TIMESTAMP DEFAULT CURRENT_TIMESTAMP NOT NULL)",
            "delivered", ENTRY + "delivered_at TIMESTAMP DEFAULT CURRENT_TIMESTAMP NOT NULL)");

    @Inject
    Database database;

    void create() {
        TABLES.forEach(this::create);
    }

    /** Not every database has IF NOT EXISTS, and another node may be creating the table, too. */
    private void create(String table, String columns) {
        try {
            if (!exists(table)) {
                database.update("CREATE TABLE " + table + columns);
            }
        } catch (DatabaseException failed) {
            if (!exists(table)) {
                throw failed;
            }
        }
    }

    private boolean exists(String table) {
        try {
            database.query(1, row -> true, "SELECT id FROM " + table + " WHERE 1 = 0");
            return true;
        } catch (DatabaseException missing) {
            return false;
        }
    }
}
