// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.lifecycle;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.testing.Application;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

/** The library starts beside transactions: its first caller's, and those of other nodes. */
@Tag("slow")
@Tag("mariadb")
class StartTest {
    @ApplicationScoped
    public static class Seeds {
        private final AtomicInteger runs = new AtomicInteger();

        @Transactional
        @Idempotent(name = "seed", key = "#{name}")
        public int plant(String name) {
            return runs.incrementAndGet();
        }

        public int runs() {
            return runs.get();
        }
    }

    /** Starts before the library, in a transaction, as a {@code @Startup} singleton does. */
    @ApplicationScoped
    public static class Early {
        @Inject
        Seeds seeds;

        @Transactional
        public void start(@Observes @Initialized(ApplicationScoped.class) @Priority(1) Object application) {
            seeds.plant("first");
        }
    }

    private static Application start(TestDatabase database, String url, Class<?>... beans) {
        return Application.start(database, JtaServer.pool(url, 20), Map.of("idempotent.datasource", "default"), beans);
    }

    @ParameterizedTest
    @DatabaseSource({"H2", "POSTGRESQL", "MARIADB"})
    void firstCallInTheTransactionOfAnEarlierBean_runsOnce_withAndWithoutTables(TestDatabase database) {
        String url = database.newUrl();
        try (Application first = start(database, url, Seeds.class, Early.class)) {
            assertThat(first.bean(Seeds.class).runs()).isOne();
        }
        try (Application again = start(database, url, Seeds.class, Early.class)) {
            assertThat(again.bean(Seeds.class).runs()).isZero();
        }
    }

    /** A start that waited for a lock on the table would make all calls of the other nodes queue behind it. */
    @ParameterizedTest
    @DatabaseSource({"H2", "POSTGRESQL", "MARIADB"})
    void node_startsWhileAnotherOneHasWrittenARow(TestDatabase database) throws Exception {
        String url = database.newUrl();
        start(database, url, Seeds.class, Early.class).close();
        try (Connection other = DriverManager.getConnection(url);
                Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            other.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            assertThat(statement.executeUpdate("UPDATE idempotency_reservation SET failure_note = 'open'"))
                    .isOne();

            assertTimeoutPreemptively(Duration.ofMinutes(1), () -> {
                try (Application node = start(database, url, Seeds.class)) {
                    assertThat(node.bean(Seeds.class).plant("second")).isOne();
                }
            });
        }
    }
}
