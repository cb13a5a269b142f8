// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Counts what requests have done in one database of PostgreSQL. It is quick enough to be asked around each slice. */
final class LedgerCounters implements AutoCloseable {
    private final Connection connection;
    private long rows;
    private long lastCountedId;

    LedgerCounters(PostgresUnderTest postgres, String database) throws SQLException {
        connection = DriverManager.getConnection(postgres.url(postgres.port(), database));
    }

    /** Returns the number of rows in the table {@code ledger}. It reads only the new rows, so no request may be running. */
    long rows() {
        rows += number("SELECT count(*) FROM ledger WHERE id > " + lastCountedId);
        lastCountedId = number("SELECT coalesce(max(id), 0) FROM ledger");
        return rows;
    }

    /** Returns the server's next transaction id, which grows by one for each transaction that writes. */
    long writingTransactions() {
        return number("SELECT pg_snapshot_xmax(pg_current_snapshot())::text");
    }

    private long number(String query) {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(query)) {
            result.next();
            return result.getLong(1);
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
