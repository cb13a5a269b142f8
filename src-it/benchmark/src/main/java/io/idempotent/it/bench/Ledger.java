// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.atomic.LongAdder;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** The work that every contender on a database does once per key: it runs its {@link Workload}, and inserts one row. */
@ApplicationScoped
public class Ledger {
    private static final Shop.Receipt RECEIPT = new Shop.Receipt("x".repeat(65), "SO-0000000001");

    private final LongAdder runs = new LongAdder();

    @Inject
    DataSource source;

    @Inject
    Inbox.Sql sql;

    @Inject
    Workload workload;

    public Shop.Receipt book() throws SQLException {
        try (Connection connection = source.getConnection()) {
            return book(connection);
        }
    }

    public Shop.Receipt book(Connection connection) throws SQLException {
        workload.run(connection);
        try (PreparedStatement insert = connection.prepareStatement(sql.book())) {
            insert.executeUpdate();
        }
        runs.increment();
        return RECEIPT;
    }

    public long runs() {
        return runs.sum();
    }
}
