// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.locks;

import java.sql.Connection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.idempotent.CallResult;
import io.idempotent.Durability;
import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.InvalidOperationException;
import io.idempotent.OperationBuilder;
import io.idempotent.OperationInProgressException;
import io.idempotent.TransactionBoundary;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;
import io.idempotent.testing.Application;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation.READ_COMMITTED;
import static io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation.REPEATABLE_READ;
import static io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation.SERIALIZABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A lock that joins its caller's transaction needs READ COMMITTED, in every store. Any other lock works at every level. */
@Tag("slow")
@Tag("mariadb")
@ParameterizedClass
@DatabaseSource({"MARIADB", "POSTGRESQL"})
class IsolationRuleTest {
    private static final String TEA = "tea";
    private static final List<WhenInProgress> MODES =
            List.of(WhenInProgress.REJECT, WhenInProgress.WAIT, WhenInProgress.SKIP);

    @AutoClose
    private static final RedisProcess REDIS = RedisProcess.started();

    @Parameter
    TestDatabase database;

    @AutoClose
    private Application application;

    private Stock stock;
    private Store store;

    /** Where the lock is stored. */
    enum Store {
        DATABASE,
        VOLATILE,
        REDIS_ALONE,
        MEMORY;

        Map<String, String> settings() {
            return switch (this) {
                case DATABASE -> Map.of("idempotent.datasource", "default");
                case VOLATILE ->
                    Map.of("idempotent.datasource", "default", "idempotent.redis.address", REDIS.address());
                case REDIS_ALONE -> Map.of("idempotent.redis.address", REDIS.address());
                case MEMORY -> Map.of("idempotent.store", "memory");
            };
        }
    }

    private void start(Store kind, TransactionIsolation level) throws Exception {
        start(kind, level, 8, Map.of());
    }

    private void start(Store kind, TransactionIsolation level, int connections, Map<String, String> more)
            throws Exception {
        store = kind;
        Map<String, String> settings = new HashMap<>(kind.settings());
        settings.putAll(more);
        application = Application.start(
                database, JtaServer.isolatedPool(database.newUrl(), connections, level), settings, Stock.class);
        application.execute(Stock.TABLE);
        stock = application.bean(Stock.class);
        stock.create(TEA);
    }

    private OperationBuilder<Void> lock(String name) {
        OperationBuilder<Void> lock = application
                .bean(Idempotency.class)
                .operation(name)
                .whenSucceeded(WhenSucceeded.RUN_AGAIN)
                .transaction(TransactionBoundary.REQUIRED);
        return store == Store.VOLATILE ? lock.durability(Durability.VOLATILE) : lock;
    }

    /** Runs the work in a caller's transaction that has read before another call has added one under the lock. */
    private int afterAnotherHolder(IdempotentOperation<Void> lock, Callable<Integer> work) throws Exception {
        stock.inTransaction(() -> {
            stock.readTotal(TEA);
            new Caller<>(() -> run(lock, () -> stock.addOne(TEA))).get();
            return run(lock, work);
        });
        return stock.readTotal(TEA);
    }

    private static boolean run(IdempotentOperation<Void> lock, Callable<?> work) throws Exception {
        lock.key(TEA).run(work::call);
        return true;
    }

    @ParameterizedTest
    @EnumSource
    void callerThatReadsFirst_losesNoUpdateAtReadCommitted(Store kind) throws Exception {
        start(kind, READ_COMMITTED);

        int expected = 0;
        for (WhenInProgress mode : MODES) {
            IdempotentOperation<Void> lock =
                    lock("lock-" + mode).whenInProgress(mode).build();
            expected += 2;
            assertThat(afterAnotherHolder(lock, () -> stock.addOne(TEA)))
                    .as("%s", mode)
                    .isEqualTo(expected);
        }
    }

    @Test
    void lockWhoseRowWasDeleted_runs_andBlocksNoNewKey() throws Exception {
        start(Store.DATABASE, READ_COMMITTED);
        IdempotentOperation<Void> lock =
                lock("lock").whenInProgress(WhenInProgress.WAIT).build();
        for (int round = 0; round < 2; round++) {
            stock.inTransaction(() -> run(lock, () -> stock.addOne(TEA)));
        }
        application.execute("DELETE FROM idempotency_reservation WHERE operation = 'lock'");

        stock.inTransaction(() -> run(lock, () -> {
            new Caller<>(() -> lock.key("another").runWithStatus(() -> {})).get();
            return stock.addOne(TEA);
        }));

        assertThat(stock.readTotal(TEA)).isEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource
    void callerThatReadsFirst_isRejectedAtRepeatableRead_andNeverSkipped(Store kind) throws Exception {
        start(kind, REPEATABLE_READ);

        for (WhenInProgress mode : MODES) {
            IdempotentOperation<Void> lock =
                    lock("lock-" + mode).whenInProgress(mode).build();
            assertThatThrownBy(() -> afterAnotherHolder(lock, () -> stock.addOne(TEA)), "%s", mode)
                    .isInstanceOf(InvalidOperationException.class);
        }
        assertThat(stock.readTotal(TEA)).as("the holders without a caller").isEqualTo(MODES.size());
    }

    @ParameterizedTest
    @EnumSource
    void freeLock_isRejectedAtAHigherLevel_withItsRemedies(Store kind) throws Exception {
        start(kind, SERIALIZABLE);
        IdempotentOperation<Void> lock = lock("lock").build();
        AtomicBoolean hasRun = new AtomicBoolean();

        try (LogBook log = LogBook.open()) {
            assertThatThrownBy(() -> stock.inTransaction(() -> run(lock, () -> hasRun.getAndSet(true))))
                    .isInstanceOf(InvalidOperationException.class)
                    .hasMessageContainingAll(
                            "IDEMPOTENT-735", "has SERIALIZABLE", "pool to READ COMMITTED", "REQUIRES_NEW", "lock:735")
                    .hasMessageNotContaining(TEA);
            assertThatThrownBy(() ->
                            stock.inTransaction(() -> lock.runBatch(List.of(TEA), lock::key, item -> hasRun.set(true))))
                    .isInstanceOf(InvalidOperationException.class);
            assertThat(log.warnings()).singleElement().asString().startsWith("IDEMPOTENT-735");
        }
        assertThat(hasRun).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void lockWithATransactionOfItsOwn_runsAtRepeatableRead_andIsReentrant(Store kind) throws Exception {
        start(kind, REPEATABLE_READ);
        IdempotentOperation<Void> apart =
                lock("apart").transaction(TransactionBoundary.REQUIRES_NEW).build();
        IdempotentOperation<Void> lock = lock("lock").build();

        assertThat(afterAnotherHolder(apart, () -> stock.addOne(TEA))).isEqualTo(2);
        run(lock, () -> run(lock, () -> stock.addOne(TEA)));

        assertThat(stock.readTotal(TEA)).isEqualTo(3);
    }

    /** PostgreSQL aborts a locking read of a row that is newer than the snapshot, so no other holder comes between there. */
    @ParameterizedTest
    @EnumSource
    void lockWhoseApplicationSuppressesTheRule_runs(Store kind) throws Exception {
        start(kind, REPEATABLE_READ, 8, Map.of("idempotent.suppress-checks", "careful:735"));
        IdempotentOperation<Void> careful =
                lock("careful").whenInProgress(WhenInProgress.SKIP).build();
        IdempotentOperation<Void> other = lock("other").build();

        if (database == TestDatabase.MARIADB) {
            assertThat(afterAnotherHolder(careful, () -> stock.addOneForUpdate(TEA)))
                    .isEqualTo(2);
        } else {
            stock.inTransaction(() -> run(careful, () -> stock.addOne(TEA)));
            assertThat(stock.readTotal(TEA)).isOne();
        }
        assertThatThrownBy(() -> stock.inTransaction(() -> run(other, () -> 0)))
                .isInstanceOf(InvalidOperationException.class);
    }

    /** A claim could begin the snapshot before it has the lock. A fencing token shows that the key was reserved instead. */
    @ParameterizedTest
    @EnumSource(names = {"READ_COMMITTED", "REPEATABLE_READ"})
    void transactionThatBeginsBeforeItsLock_reservesTheKeyAtAHigherLevel(TransactionIsolation level) throws Exception {
        start(Store.DATABASE, level);
        IdempotentOperation<Void> lock =
                lock("lock").durability(Durability.CLAIMED).build();
        AtomicInteger reserved = new AtomicInteger();
        Callable<Integer> work = () -> {
            reserved.addAndGet(stock.captureContext().fence().isPresent() ? 1 : 0);
            return stock.addOne(TEA);
        };

        run(lock, work);
        lock.runBatch(List.of("a", "b", "c", TEA), lock::key, item -> work.call());

        assertThat(reserved).hasValue(level == READ_COMMITTED ? 0 : 5);
        IdempotentOperation<Void> waiting =
                lock("waiting").whenInProgress(WhenInProgress.WAIT).build();
        waiting.runBatch(List.of(TEA, TEA), waiting::key, item -> work.call());
        assertThat(stock.readTotal(TEA)).isEqualTo(7);
    }

    @Test
    void itemsThatTakeALock_areNeverFailed() throws Exception {
        start(Store.DATABASE, READ_COMMITTED);
        IdempotentOperation<Void> lock = lock("lock").build();
        Pause held = new Pause();
        Caller<Boolean> holder = held.holds(() -> run(lock, () -> held.before(() -> 0)));

        List<CallResult<String>> results = importEach(lock);

        assertThat(results).map(CallResult::status).containsOnly(CallResult.Status.IN_PROGRESS);
        assertThat(results.get(0).failure()).containsInstanceOf(OperationInProgressException.class);
        held.release();
        holder.get();
        assertThat(importEach(lock)).map(CallResult::status).containsOnly(CallResult.Status.RAN);
    }

    @Test
    void itemsThatTakeALockAtRepeatableRead_failTheWholeBatch() throws Exception {
        start(Store.DATABASE, REPEATABLE_READ);

        assertThatThrownBy(() -> importEach(lock("lock").build())).isInstanceOf(InvalidOperationException.class);
    }

    private List<CallResult<String>> importEach(IdempotentOperation<Void> lock) throws Exception {
        IdempotentOperation<Void> importing =
                application.bean(Idempotency.class).operation("import").build();
        return importing.runEach(List.of("a", "b"), importing::key, item -> {
            stock.readTotal(TEA);
            run(lock, () -> stock.addOne(TEA));
        });
    }

    /** The first call of a node has the pool's only connection. */
    @ParameterizedTest
    @EnumSource
    void level_isKnownWithoutASecondConnection(Store kind) throws Exception {
        start(kind, READ_COMMITTED, kind == Store.DATABASE || kind == Store.VOLATILE ? 2 : 1, Map.of());
        IdempotentOperation<Void> lock =
                lock("lock").whenInProgress(WhenInProgress.WAIT).build();
        Pause held = new Pause();
        if (kind == Store.DATABASE || kind == Store.VOLATILE) {
            held.holds(() -> stock.inTransaction(() -> stock.readTotal(TEA) + held.before(() -> 0)));
        }

        stock.inTransaction(() -> stock.readTotal(TEA) == 0 && run(lock, () -> stock.addOne(TEA)));

        held.release();
        assertThat(stock.readTotal(TEA)).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void connectionThatLowersItsLevel_isAccepted(Store kind) throws Exception {
        start(kind, REPEATABLE_READ);
        IdempotentOperation<Void> lock = lock("lock").build();

        stock.inTransaction(() -> {
            setLevel(Connection.TRANSACTION_READ_COMMITTED);
            return run(lock, () -> stock.addOne(TEA));
        });

        assertThat(stock.readTotal(TEA)).isOne();
    }

    /** A restart or a failover of the database can do the same to every connection of the pool. */
    @ParameterizedTest
    @EnumSource
    void connectionThatRaisesItsLevel_isRejected_andLeavesTheLockFree(Store kind) throws Exception {
        start(kind, READ_COMMITTED);
        IdempotentOperation<Void> lock = lock("lock").build();
        Callable<Boolean> call = () -> stock.inTransaction(() -> {
            setLevel(Connection.TRANSACTION_REPEATABLE_READ);
            return run(lock, () -> 0);
        });

        assertThatThrownBy(call::call)
                .isInstanceOf(InvalidOperationException.class)
                .hasMessageContaining("IDEMPOTENT-735");
        run(lock, () -> stock.addOne(TEA));
        assertThat(stock.readTotal(TEA)).isOne();
    }

    private void setLevel(int level) throws Exception {
        try (Connection connection = application.bean(DataSource.class).getConnection()) {
            connection.setTransactionIsolation(level);
        }
    }
}
