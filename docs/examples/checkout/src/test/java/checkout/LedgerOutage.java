// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.sql.Connection;
import java.sql.SQLException;

import org.h2.api.Trigger;

/** A trigger that makes the database reject the ledger's rows. */
public class LedgerOutage implements Trigger {
    private static volatile boolean active;

    static void setActive(boolean isActive) {
        active = isActive;
    }

    static boolean isActive() {
        return active;
    }

    @Override
    public void fire(Connection connection, Object[] oldRow, Object[] newRow) throws SQLException {
        if (active) {
            throw new SQLException("The disk is full");
        }
    }
}
