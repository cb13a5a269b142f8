// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.datasources;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.sql.DataSource;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import jakarta.inject.Qualifier;

import io.agroal.api.AgroalDataSource;
import io.idempotent.testing.Application;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.TestDatabase;

/** Two databases without XA, behind the datasources {@code books} and {@code loans}. {@code lending} is a second pool on the latter. */
@Dependent
class Pools {
    static volatile Pool books;
    static volatile Pool loans;
    static volatile Pool lending;

    /** Keeps these datasources from being the default bean. */
    @Qualifier
    @Retention(RetentionPolicy.RUNTIME)
    @interface Further {}

    static void open() {
        open(TestDatabase.H2);
    }

    static void open(TestDatabase database) {
        books = new Pool(database.newUrl());
        loans = new Pool(database.newUrl());
        lending = new Pool(loans.url);
    }

    static void close() {
        Stream.of(books, loans, lending).forEach(pool -> pool.source.close());
    }

    /** Starts an application on the pools, with {@code books} as the default datasource unless the settings say otherwise. */
    static Application start(Map<String, String> more, Class<?>... beans) {
        Map<String, String> settings = new HashMap<>(Map.of("idempotent.datasource", "books"));
        settings.putAll(more);
        return Application.start(
                settings, weld -> weld.addBeanClass(Pools.class).addBeanClasses(beans));
    }

    @Produces
    @Further
    @Named("books")
    DataSource ofBooks() {
        return books.switchable();
    }

    @Produces
    @Further
    @Named("loans")
    DataSource ofLoans() {
        return loans.switchable();
    }

    @Produces
    @Further
    @Named("lending")
    DataSource ofLending() {
        return lending.switchable();
    }

    /** A pool that can be cut off from the library, on a database with the table {@code entry}. */
    static final class Pool {
        private final String url;
        private final AgroalDataSource source;

        /** The library gets a connection once this future has completed normally. */
        private volatile CompletableFuture<Boolean> reachable = CompletableFuture.completedFuture(true);

        Pool(String url) {
            this.url = url;
            this.source = JtaServer.pool(url, 20);
            execute("CREATE TABLE IF NOT EXISTS entry(id VARCHAR(60))");
        }

        void goDown() {
            reachable = CompletableFuture.completedFuture(false);
        }

        void hang() {
            reachable = new CompletableFuture<>();
        }

        void recover() {
            reachable.complete(true);
            reachable = CompletableFuture.completedFuture(true);
        }

        private DataSource switchable() {
            return (DataSource) Proxy.newProxyInstance(
                    Pools.class.getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                        if (method.getName().equals("getConnection") && !reachable.join()) {
                            throw new SQLException("Connection refused", "08001");
                        }
                        try {
                            return method.invoke(source, arguments);
                        } catch (InvocationTargetException thrown) {
                            throw thrown.getCause();
                        }
                    });
        }

        /** Inserts an entry, and returns a result that differs for each run. */
        String write(String id) {
            execute("INSERT INTO entry VALUES ('" + id + "')");
            return UUID.randomUUID().toString();
        }

        long entries(String id) {
            return count("entry WHERE id = '" + id + "'");
        }

        long records(String operation) {
            return count("idempotency_reservation WHERE operation = '" + operation + "'");
        }

        long count(String rows) {
            try (Connection connection = source.getConnection();
                    Statement statement = connection.createStatement();
                    ResultSet found = statement.executeQuery("SELECT COUNT(*) FROM " + rows)) {
                found.next();
                return found.getLong(1);
            } catch (SQLException failure) {
                throw new IllegalStateException(failure);
            }
        }

        void execute(String sql) {
            try (Connection connection = source.getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute(sql);
            } catch (SQLException failure) {
                throw new IllegalStateException(failure);
            }
        }
    }
}
