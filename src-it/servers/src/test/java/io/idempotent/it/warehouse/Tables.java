// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The content of the application's two tables after one run. The library's tables are never read. */
record Tables(List<Entry> journal, Map<String, Integer> stock) {
    /** A committed change of an article, with the total that it wrote and the times at which it began and ended. */
    record Entry(String key, String article, String receipt, int total, long enteredAt, long leftAt) {}

    /** The journal has no unique key, which would reject a duplicate in the library's place. */
    static void create(String url) throws SQLException {
        execute(url, "CREATE TABLE stock (article VARCHAR(60) PRIMARY KEY, total INT NOT NULL)");
        execute(url, """
                CREATE TABLE journal (request VARCHAR(60), article VARCHAR(60), receipt VARCHAR(60), total INT,
                                      entered_at BIGINT, left_at BIGINT)""");
    }

    static void addArticles(String url, List<String> articles) throws SQLException {
        String rows = articles.stream().map("('%s', 0)"::formatted).collect(Collectors.joining(", "));
        execute(url, "INSERT INTO stock VALUES " + rows);
    }

    static Tables read(String url, String run) throws SQLException {
        Tables tables = new Tables(new ArrayList<>(), new HashMap<>());
        String ofRun = " WHERE article LIKE '" + run + "%'";
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (ResultSet row = statement.executeQuery("SELECT * FROM journal" + ofRun); row.next(); ) {
                tables.journal.add(new Entry(
                        row.getString("request"),
                        row.getString("article"),
                        row.getString("receipt"),
                        row.getInt("total"),
                        row.getLong("entered_at"),
                        row.getLong("left_at")));
            }
            for (ResultSet row = statement.executeQuery("SELECT * FROM stock" + ofRun); row.next(); ) {
                tables.stock.put(row.getString("article"), row.getInt("total"));
            }
        }
        return tables;
    }

    static void execute(String url, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
