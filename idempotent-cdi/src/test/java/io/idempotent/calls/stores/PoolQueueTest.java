// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.stores;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.agroal.api.AgroalDataSource;
import io.idempotent.Idempotent;
import io.idempotent.calls.Ledger;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Calls queue at an exhausted pool for longer than their lease, while the database is healthy. */
@Tag("slow")
class PoolQueueTest {
    private static final int CONNECTIONS = 10;
    private static final Duration LEASE = Duration.ofSeconds(3);

    @ApplicationScoped
    static class Till {
        @Inject
        Ledger ledger;

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(
                name = "pay",
                key = "#{order}",
                lease = "3s",
                payload = {})
        String pay(String order, boolean fails) throws SQLException {
            ledger.add(order);
            if (fails) {
                throw new IllegalStateException("declined");
            }
            return "paid " + order;
        }
    }

    private static CompletableFuture<String> paying(Till till, String order) {
        CompletableFuture<String> result = new CompletableFuture<>();
        new Thread(() -> {
                    try {
                        result.complete(till.pay(order, false));
                    } catch (SQLException | RuntimeException failure) {
                        result.completeExceptionally(failure);
                    }
                })
                .start();
        return result;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void firstCallAndRetry_runAfterTheQueue(boolean hasRedis) throws Exception {
        AgroalDataSource pool = JtaServer.pool(TestDatabase.H2.newUrl(), CONNECTIONS);
        Map<String, String> settings = new HashMap<>(Map.of("idempotent.datasource", "default"));
        try (RedisProcess redis = hasRedis ? RedisProcess.started() : null) {
            if (hasRedis) {
                settings.put("idempotent.redis.address", redis.address());
            }
            try (Application application =
                            Application.start(TestDatabase.H2, pool, settings, Till.class, Ledger.class);
                    LogBook log = LogBook.open()) {
                application.execute(Ledger.table(TestDatabase.H2));
                Till till = application.bean(Till.class);
                assertThatIllegalStateException().isThrownBy(() -> till.pay("retried", true));
                List<Connection> all = new ArrayList<>();
                while (all.size() < CONNECTIONS) {
                    all.add(pool.getConnection());
                }

                CompletableFuture<String> first = paying(till, "new");
                CompletableFuture<String> retry = paying(till, "retried");
                Eventually.holds(
                        Duration.ofSeconds(20), () -> application.connections().awaitingCount() >= 2);
                Thread.sleep(LEASE.toMillis());
                for (Connection connection : all) {
                    connection.close();
                }

                assertThat(first.get(1, TimeUnit.MINUTES)).isEqualTo("paid new");
                assertThat(retry.get(1, TimeUnit.MINUTES)).isEqualTo("paid retried");
                assertThat(log.warnings()).isEmpty();
            }
        }
    }
}
