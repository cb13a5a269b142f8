// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit;

import java.sql.SQLException;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.testkit.Deliveries;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Runs the traps that the manual warns of, and their remedies. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@IdempotentTest(scripts = "sales.sql")
class RecipesTest {
    @Inject
    Orders orders;

    @Inject
    Stock stock;

    enum Callee {
        REQUIRES_NEW,
        NOT_SUPPORTED,
        JOINS,
        IDEMPOTENT
    }

    @ParameterizedTest
    @CsvSource({"REQUIRES_NEW, 2", "NOT_SUPPORTED, 2", "JOINS, 1", "IDEMPOTENT, 1"})
    void calleeThatCommitsByItself_repeatsOnARetry_unlessItIsIdempotent(Callee callee, int rows) throws Exception {
        Deliveries.crashBeforeCommit(() -> orders.place(callee.name(), callee));
        orders.place(callee.name(), callee);

        assertThat(stock.rows(callee.name())).isEqualTo(rows);
    }

    @Test
    void signatureCheckInTheMethod_usesUpTheKey_ifItReturns() throws Exception {
        orders.returnIfForged("P-1", "forged");
        orders.returnIfForged("P-1", "valid");

        assertThat(stock.rows("P-1")).isZero();
    }

    @Test
    void signatureCheckInTheMethod_releasesTheKey_ifItThrows() throws Exception {
        assertThatThrownBy(() -> orders.throwIfForged("P-2", "forged")).isInstanceOf(SecurityException.class);
        orders.throwIfForged("P-2", "valid");

        assertThat(stock.rows("P-2")).isOne();
    }

    @ApplicationScoped
    static class Orders {
        @Inject
        Stock stock;

        @Inject
        IdempotencyContext context;

        @Transactional
        @Idempotent(
                name = "order",
                key = "#{id}",
                payload = {})
        public void place(String id, Callee callee) throws SQLException {
            switch (callee) {
                case REQUIRES_NEW -> stock.addInNewTransaction(id);
                case NOT_SUPPORTED -> stock.addWithoutTransaction(id);
                case JOINS -> stock.add(id);
                case IDEMPOTENT -> stock.reserve(context.childKey("stock"), id);
            }
        }

        @Transactional
        @Idempotent(
                name = "return-if-forged",
                key = "#{payment}",
                payload = {})
        public void returnIfForged(String payment, String signature) throws SQLException {
            if (signature.equals("valid")) {
                stock.add(payment);
            }
        }

        @Transactional
        @Idempotent(
                name = "throw-if-forged",
                key = "#{payment}",
                payload = {})
        public void throwIfForged(String payment, String signature) throws SQLException {
            if (!signature.equals("valid")) {
                throw new SecurityException();
            }
            stock.add(payment);
        }
    }

    @ApplicationScoped
    static class Stock {
        @Inject
        DataSource database;

        @Transactional(TxType.REQUIRES_NEW)
        @Idempotent(
                name = "reserve-stock",
                key = "#{key}",
                payload = {})
        public void reserve(String key, String article) throws SQLException {
            add(article);
        }

        @Transactional(TxType.REQUIRES_NEW)
        public void addInNewTransaction(String article) throws SQLException {
            add(article);
        }

        @Transactional(TxType.NOT_SUPPORTED)
        public void addWithoutTransaction(String article) throws SQLException {
            add(article);
        }

        public void add(String article) throws SQLException {
            try (var connection = database.getConnection();
                    var insert = connection.prepareStatement("INSERT INTO sale VALUES (?)")) {
                insert.setString(1, article);
                insert.executeUpdate();
            }
        }

        public int rows(String article) throws SQLException {
            try (var connection = database.getConnection();
                    var query = connection.prepareStatement("SELECT COUNT(*) FROM sale WHERE id = ?")) {
                query.setString(1, article);
                try (var count = query.executeQuery()) {
                    count.next();
                    return count.getInt(1);
                }
            }
        }
    }
}
