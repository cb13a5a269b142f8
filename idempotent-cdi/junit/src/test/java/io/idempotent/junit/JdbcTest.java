// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotency;
import io.idempotent.IdempotencyDatasource;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.testkit.Deliveries;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@IdempotentTest(scripts = "sales.sql", settings = "idempotent.sql.table-prefix=shop_")
class JdbcTest {
    @Inject
    Sales sales;

    @Inject
    @Named("reports")
    DataSource replaced;

    /** The repetition finds nothing of the first run. */
    @RepeatedTest(2)
    void rowAndRecord_commitTogether(Mail mail) throws Exception {
        Deliveries.crashBeforeCommit(() -> sales.sell("S-1"));
        assertThat(sales.rows("sale")).isZero();
        assertThat(sales.rows("shop_idempotency_reservation")).isZero();
        assertThat(mail.sent()).isEmpty();

        Deliveries.assertOnce(() -> sales.sell("S-1"), () -> sales.rows("sale"));
        assertThat(sales.rows("shop_idempotency_reservation")).isOne();
        assertThat(mail.sent()).containsExactly("S-1");
    }

    @Test
    void datasourcesThatOperationsName_areTheTestDatabase(Archive archive, Idempotency idempotency) throws Exception {
        IdempotentOperation<Void> built =
                idempotency.operation("report").datasource("reports").build();

        assertThat(archive.store("A-1")).isEqualTo(archive.store("A-1"));
        built.key("R-1").run(() -> {});

        assertThat(sales.rows("shop_idempotency_reservation")).isEqualTo(2);
    }

    @ApplicationScoped
    @IdempotencyDatasource("java:app/jdbc/archive")
    static class Archive {
        @Transactional
        @Idempotent(key = "#{id}")
        public UUID store(String id) {
            return UUID.randomUUID();
        }
    }

    @ApplicationScoped
    static class Mail {
        private final List<String> sent = new CopyOnWriteArrayList<>();

        void send(@Observes(during = TransactionPhase.AFTER_SUCCESS) Sales.Sold sold) {
            sent.add(sold.id());
        }

        List<String> sent() {
            return sent;
        }
    }

    @Dependent
    static class ProductionPool {
        @Produces
        @Named("reports")
        DataSource open() {
            throw new AssertionError("The test must not reach the real database");
        }
    }
}
