// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse.app;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;

/** Reads a total and then writes it, so it loses updates unless a lock protects it. Each change gets a journal row. */
@ApplicationScoped
public class Stock {
    /** The WAR's {@code web.xml} links this name to a pool. */
    public static final String DATASOURCE = "jdbc/warehouse";

    /** The edition for the default isolation level replaces this value, and so reads articles with a lock. */
    private static final boolean LOCKS_ARTICLE_ROWS = false;

    private static final String READ = "SELECT total FROM stock WHERE article = ?";

    @Resource(name = DATASOURCE)
    DataSource database;

    @PersistenceContext
    EntityManager entities;

    /** The failure that a client has asked for. */
    public static class PlannedFailure extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    public void addOne(Slip slip, String article) {
        // All processes of one machine share this clock.
        long enteredAt = System.nanoTime();
        int total = slip.usesJpa() ? addWithJpa(article, slip.work()) : addWithJdbc(article, slip.work());
        long leftAt = System.nanoTime();
        update(
                "INSERT INTO journal VALUES (?, ?, ?, ?, ?, ?)",
                slip.key(),
                article,
                slip.receipt(),
                total,
                enteredAt,
                leftAt);
        if (slip.fails()) {
            throw new PlannedFailure();
        }
    }

    private int addWithJpa(String name, Duration work) {
        Article article = entities.find(Article.class, name);
        entities.refresh(article, locksRow(name) ? LockModeType.PESSIMISTIC_WRITE : LockModeType.NONE);
        pause(work);
        return article.addOne();
    }

    private int addWithJdbc(String article, Duration work) {
        int total = query(locksRow(article) ? READ + " FOR UPDATE" : READ, article) + 1;
        pause(work);
        update("UPDATE stock SET total = ? WHERE article = ?", total, article);
        return total;
    }

    private static boolean locksRow(String article) {
        return article.contains(Kind.Lock.ARTICLE.name()) && LOCKS_ARTICLE_ROWS;
    }

    public int readTotal(String article) {
        return query(READ, article);
    }

    private int query(String sql, String article) {
        try (Connection connection = database.getConnection();
                PreparedStatement query = connection.prepareStatement(sql)) {
            query.setString(1, article);
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return row.getInt(1);
            }
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private void update(String sql, Object... values) {
        try (Connection connection = database.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            statement.executeUpdate();
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }

    /** Stands in for a slow query. */
    public void occupyConnection(Duration length) throws SQLException {
        Connection connection = database.getConnection();
        try (connection) {
            pause(length);
        }
    }

    static void pause(Duration length) {
        try {
            Thread.sleep(length.toMillis());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
