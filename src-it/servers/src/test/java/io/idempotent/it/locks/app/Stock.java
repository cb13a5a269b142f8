// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.locks.app;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Properties;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;

/** Has a total for each article. It reads a total and then writes it, so it loses updates unless a lock protects it. */
@ApplicationScoped
public class Stock {
    /** The resource that has the JNDI name of the {@code datasource}, and the URL of the test's {@code observer}. */
    public static final String SETTINGS = "stock.properties";

    /** The name under which {@link #occupyConnections} visits the observer. */
    public static final String POOL = "pool";

    private static final String READ = "SELECT total FROM stock WHERE article = ?";

    private final Properties settings = new Properties();

    @PostConstruct
    void readSettings() {
        try (InputStream file = Stock.class.getResourceAsStream("/" + SETTINGS)) {
            settings.load(file);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    public void addOne(String article) {
        store(article, query(READ, article) + 1);
    }

    public void addOneForUpdate(String article) {
        store(article, query(READ + " FOR UPDATE", article) + 1);
    }

    /** Begins the transaction's snapshot. */
    public void read(String article) {
        query(READ, article);
    }

    /** Writes without a read, and locks no row that another call needs. */
    public void writeJournal(String article) {
        update("INSERT INTO journal VALUES (?)", article);
    }

    /** Holds connections outside any transaction, for as long as the test stops the visit. */
    public void occupyConnections(int count) throws NamingException, SQLException {
        if (count == 0) {
            visitObserver(POOL);
            return;
        }
        Connection connection = connect();
        try (connection) {
            occupyConnections(count - 1);
        }
    }

    private void store(String article, int total) {
        visitObserver(article);
        update("UPDATE stock SET total = " + total + " WHERE article = ?", article);
    }

    /** The test sees each holder here, between its read and its write, and can stop it. */
    public void visitObserver(String article) {
        try (InputStream response =
                URI.create(settings.getProperty("observer") + article).toURL().openStream()) {
            response.readAllBytes();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private int query(String sql, String article) {
        try (Connection connection = connect();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, article);
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                return row.getInt(1);
            }
        } catch (SQLException | NamingException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private void update(String sql, String article) {
        try (Connection connection = connect();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, article);
            statement.executeUpdate();
        } catch (SQLException | NamingException failed) {
            throw new IllegalStateException(failed);
        }
    }

    @SuppressWarnings("BanJNDI") // The test has chosen the name.
    private Connection connect() throws NamingException, SQLException {
        return InitialContext.<DataSource>doLookup(settings.getProperty("datasource"))
                .getConnection();
    }
}
