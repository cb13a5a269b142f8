// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.idempotent.it.bench.war.PurchaseResource;

/** What the {@link Ledger} does before it inserts its row. */
enum Workload {
    ONE_INSERT,

    /** Reads five articles by their primary keys, updates one, and inserts an order line. */
    ORDER;

    private static final int ARTICLES = PurchaseResource.ARTICLES;
    private static final int READS = 5;

    /** Returns the statements that create and fill the tables of {@link #ORDER}, on any database. */
    static List<String> tables() {
        return List.of(
                "CREATE TABLE article (id INT PRIMARY KEY, price INT NOT NULL, sold INT NOT NULL)",
                "CREATE TABLE order_line (article INT NOT NULL, total INT NOT NULL)",
                IntStream.range(0, ARTICLES)
                        .mapToObj(id -> "(" + id + ", 100, 0)")
                        .collect(Collectors.joining(", ", "INSERT INTO article VALUES ", "")));
    }

    void run(Connection connection) throws SQLException {
        if (this == ORDER) {
            int total = 0;
            for (int i = 0; i < READS; i++) {
                total += price(connection, anyArticle());
            }
            int article = anyArticle();
            update(connection, "UPDATE article SET sold = sold + ? WHERE id = ?", 1, article);
            update(connection, "INSERT INTO order_line VALUES (?, ?)", article, total);
        }
    }

    private static int anyArticle() {
        return ThreadLocalRandom.current().nextInt(ARTICLES);
    }

    private static int price(Connection connection, int article) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("SELECT price FROM article WHERE id = ?")) {
            query.setInt(1, article);
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return row.getInt(1);
            }
        }
    }

    private static void update(Connection connection, String sql, int first, int second) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setInt(1, first);
            statement.setInt(2, second);
            statement.executeUpdate();
        }
    }
}
