// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.stores;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;

import com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionSynchronizationRegistryImple;
import io.idempotent.Idempotency;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyPart;
import io.idempotent.WhenInProgress;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.OuterTransaction;
import io.idempotent.testing.Application;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.TestDatabase;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/** A double click on a method that runs for longer than its retention. The stores' own clocks measure the time. */
@Tag("slow")
@Tag("mariadb")
class ShortRetentionTest {
    private final ExecutorService threads = Executors.newCachedThreadPool();

    record Form(String remark, List<Long> articles) {}

    interface Click {
        Long submit(Callable<Long> work) throws Exception;
    }

    @ApplicationScoped
    static class Orders {
        @Transactional
        @Idempotent(
                name = "declared",
                key = "#{content(form)}",
                retention = "5s",
                whenInProgress = WhenInProgress.WAIT,
                waitLimit = "30s")
        public Long declared(Form form, Callable<Long> work) throws Exception {
            return work.call();
        }

        @Transactional
        @Idempotent(
                name = "configured",
                key = "#{content(form)}",
                whenInProgress = WhenInProgress.WAIT,
                waitLimit = "30s")
        public Long configured(Form form, Callable<Long> work) throws Exception {
            return work.call();
        }
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    private static Form form(long article) {
        return new Form("", List.of(article));
    }

    private static List<Click> clicks(Application application, long article) {
        Orders orders = application.bean(Orders.class);
        OuterTransaction outer = application.bean(OuterTransaction.class);
        IdempotentOperation<Long> built = application
                .bean(Idempotency.class)
                .operation("built", Long.class)
                .retention(Duration.ofSeconds(5))
                .whenInProgress(WhenInProgress.WAIT)
                .waitLimit(Duration.ofSeconds(30))
                .build();
        return List.of(
                work -> orders.declared(form(article), work),
                work -> outer.within(() -> orders.declared(form(article + 1), work)),
                work -> orders.configured(form(article), work),
                work -> built.key(KeyPart.content(form(article))).call(work));
    }

    @ParameterizedTest
    @DatabaseSource({"H2, memory", "H2, redis", "H2, sql", "H2, sql+redis", "POSTGRESQL, sql", "MARIADB, sql"})
    void secondClick_getsTheFirstResult_andALaterOneRuns(TestDatabase database, String stores) throws Exception {
        deployed(
                database,
                stores,
                application -> assertDoubleClicks(clicks(application, 1), application.bean(Ledger.class)));
    }

    /** Where the first call stalls for longer than its retention, and how it then ends. */
    enum Stall {
        FLUSH,
        COMMIT,
        /** The key still has the expired result of an earlier order, which the second click must not get. */
        COMMIT_THAT_FAILS
    }

    @ParameterizedTest
    @DatabaseSource({"H2, sql", "H2, sql+redis", "POSTGRESQL, sql", "POSTGRESQL, sql+redis", "MARIADB, sql"})
    void stallAfterTheMethod_placesOneOrder(TestDatabase database, String stores) throws Exception {
        deployed(database, stores, application -> {
            for (Stall stall : Stall.values()) {
                try (LogBook log = LogBook.open()) {
                    assertOneOrderDespite(stall, application);
                    assertThat(log.warnings().toString().contains("IDEMPOTENT-784"))
                            .as("%s", stall)
                            .isEqualTo(stall == Stall.COMMIT);
                }
            }
            assertThat(
                            application.number(
                                    "SELECT COUNT(*) FROM idempotency_reservation WHERE operation IN ('declared', 'configured', 'built')"))
                    .as("The purge spares the expired records, which a waiting duplicate may not have read yet")
                    .isEqualTo(8);
        });
    }

    private void assertOneOrderDespite(Stall stall, Application application) throws Exception {
        // The failing commit uses the keys of the slow one, whose records have expired.
        List<Click> clicks = clicks(application, stall == Stall.FLUSH ? 10 : 20);
        Ledger ledger = application.bean(Ledger.class);
        TransactionSynchronizationRegistry registry = new TransactionSynchronizationRegistryImple();
        CountDownLatch stalled = new CountDownLatch(clicks.size());
        CountDownLatch release = new CountDownLatch(1);
        Runnable pause = () -> {
            stalled.countDown();
            assertThat(assertDoesNotThrow(() -> release.await(60, TimeUnit.SECONDS)))
                    .isTrue();
            if (stall == Stall.COMMIT_THAT_FAILS) {
                registry.setRollbackOnly();
            }
        };
        Callable<Long> order = () -> ledger.add(stall.name());
        List<Future<Long>> first = submit(clicks, () -> {
            // A callback that another one registers runs after all of the library's, as the commit itself does.
            beforeCommit(registry, stall == Stall.FLUSH ? pause : () -> beforeCommit(registry, pause));
            return order.call();
        });
        assertThat(stalled.await(60, TimeUnit.SECONDS))
                .as(() -> "All first clicks reach " + stall + ": " + first)
                .isTrue();
        List<Future<Long>> second = submit(clicks, order);
        assertThatThrownBy(() -> second.get(0).get(6, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
        release.countDown();

        List<Long> confirmed = results(second);
        assertThat(ledger.rows(stall.name())).as("%s", stall).isEqualTo(clicks.size());
        if (stall != Stall.COMMIT_THAT_FAILS) {
            assertThat(confirmed).isEqualTo(results(first));
        }
        if (stall != Stall.COMMIT) {
            assertThat(results(submit(clicks, order)))
                    .as("a click after the commit")
                    .isEqualTo(confirmed);
        }
    }

    private static void beforeCommit(TransactionSynchronizationRegistry registry, Runnable step) {
        registry.registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {
                step.run();
            }

            @Override
            public void afterCompletion(int status) {}
        });
    }

    private static void deployed(TestDatabase database, String stores, ThrowingConsumer<Application> test) {
        try (RedisProcess redis = RedisProcess.started()) {
            Map<String, String> settings = new HashMap<>(Map.of(
                    Orders.class.getName() + "/configured/Idempotent/retention",
                    "5s",
                    "idempotent.reconcile.interval",
                    "100ms",
                    "idempotent.store",
                    stores.equals("memory") ? "memory" : "auto"));
            if (stores.contains("sql")) {
                settings.put("idempotent.datasource", "default");
            }
            if (stores.contains("redis")) {
                settings.put("idempotent.redis.address", redis.address());
            }
            try (Application application =
                    Application.start(database, settings, Orders.class, OuterTransaction.class, Ledger.class)) {
                application.execute(Ledger.table(database));
                test.accept(application);
            }
        }
    }

    private void assertDoubleClicks(List<Click> clicks, Ledger ledger) throws Exception {
        CountDownLatch entered = new CountDownLatch(clicks.size());
        CountDownLatch release = new CountDownLatch(1);
        List<Future<Long>> first = submit(clicks, () -> {
            long id = ledger.add("order");
            entered.countDown();
            assertThat(release.await(60, TimeUnit.SECONDS)).isTrue();
            return id;
        });
        assertThat(entered.await(60, TimeUnit.SECONDS)).isTrue();
        List<Future<Long>> second = submit(clicks, () -> ledger.add("order"));
        assertThatThrownBy(() -> second.get(0).get(6, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
        assertThat(second).noneMatch(Future::isDone);
        release.countDown();

        assertThat(results(second)).isEqualTo(results(first));
        List<Future<Long>> withinRetention = submit(clicks, () -> ledger.add("order"));
        assertThat(results(withinRetention)).isEqualTo(results(first));
        assertThat(ledger.rows("order")).isEqualTo(clicks.size());
        for (Click click : clicks) {
            Eventually.holds(Duration.ofSeconds(20), () -> assertDoesNotThrow(() -> click.submit(() -> -1L)) == -1);
        }
    }

    private List<Future<Long>> submit(List<Click> clicks, Callable<Long> work) {
        return clicks.stream()
                .map(click -> threads.submit(() -> click.submit(work)))
                .toList();
    }

    private static List<Long> results(List<Future<Long>> calls) throws Exception {
        List<Long> results = new ArrayList<>();
        for (Future<Long> call : calls) {
            results.add(call.get(60, TimeUnit.SECONDS));
        }
        return results;
    }
}
