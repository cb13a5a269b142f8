// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import jakarta.transaction.UserTransaction;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.idempotent.Idempotent;
import io.idempotent.OperationInProgressException;
import io.idempotent.TransactionLostException;
import io.idempotent.calls.BookingService;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.Nesting;
import io.idempotent.calls.OuterTransaction;
import io.idempotent.calls.Receipt;
import io.idempotent.calls.Steps;
import io.idempotent.testing.Application;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/** Idempotent methods that join the transaction of their caller, which claims their keys. */
class JoinedCallsTest {
    /** An idempotent call takes as long as some; one that waits for a second connection takes as long as thousands. */
    private static final long FEW_INSERTS = 100;

    /** Ordinary code that calls idempotent methods within its own transaction. */
    @ApplicationScoped
    public static class Facade extends OuterTransaction {
        @Inject
        BookingService desk;

        @Inject
        Ledger ledger;

        @Transactional(rollbackOn = Exception.class)
        public Receipt book(String order, boolean readsBefore) throws Exception {
            if (readsBefore) {
                ledger.rows(order);
            }
            return desk.book(order, BigDecimal.ONE);
        }

        @Transactional(value = TxType.REQUIRES_NEW, rollbackOn = Exception.class)
        public <T> T apart(Callable<T> work) throws Exception {
            return work.call();
        }
    }

    /** A method that tries again by calling itself. */
    @ApplicationScoped
    public static class Recursive {
        @Inject
        Recursive self;

        @Inject
        Ledger ledger;

        @Transactional(TxType.REQUIRES_NEW)
        @Idempotent(
                name = "recursive",
                key = "#{order}",
                payload = {})
        public void pay(String order, int more) throws Exception {
            if (more > 0) {
                self.pay(order, more - 1);
            }
            ledger.add(order);
        }
    }

    /** Has its effect in another database than the one that holds the reservations. */
    @ApplicationScoped
    public static class Elsewhere {
        @Transactional
        @Idempotent(
                name = "elsewhere",
                key = "#{order}",
                payload = {})
        public void pay(String order, DataSource source) throws SQLException {
            source.getConnection().close();
        }
    }

    private final Map<String, String> settings = new HashMap<>(Map.of("idempotent.datasource", "default"));
    private final RedisProcess redis = RedisProcess.notStarted();

    private void putRedisInFront(boolean withRedis) {
        if (withRedis) {
            redis.start();
            settings.put("idempotent.redis.address", redis.address());
        }
    }

    @AfterEach
    void stopRedis() {
        redis.close();
    }

    private Application start(TestDatabase database, String more, int connections, TransactionIsolation isolation) {
        Application application = Application.start(
                database,
                JtaServer.isolatedPool(database.newUrl() + more, connections, isolation),
                settings,
                Facade.class,
                Recursive.class,
                Elsewhere.class,
                Nesting.class,
                BookingService.class,
                Ledger.class,
                Steps.class);
        application.execute(Ledger.table(database));
        return application;
    }

    private Application start(TestDatabase database) {
        return start(database, "", 20, TransactionIsolation.READ_COMMITTED);
    }

    private static String anyOrder() {
        return UUID.randomUUID().toString();
    }

    @Tag("slow")
    @Tag("mariadb")
    @ParameterizedTest
    @DatabaseSource({
        "H2,SERIALIZABLE,'',false",
        "H2,SERIALIZABLE,'',true",
        "POSTGRESQL,READ_COMMITTED,'',true",
        "POSTGRESQL,REPEATABLE_READ,'',false",
        "POSTGRESQL,REPEATABLE_READ,'',true",
        "POSTGRESQL,SERIALIZABLE,'',true",
        "MARIADB,READ_COMMITTED,'',true",
        "MARIADB,REPEATABLE_READ,'',true",
        "MARIADB,REPEATABLE_READ,'&sessionVariables=innodb_snapshot_isolation=ON',false",
        "MARIADB,REPEATABLE_READ,'&sessionVariables=innodb_snapshot_isolation=ON',true",
        "MARIADB,REPEATABLE_READ,&useAffectedRows=true,true",
        "MARIADB,SERIALIZABLE,'',true",
    })
    void callAfterARead_commits_atEveryIsolation(
            TestDatabase database, TransactionIsolation isolation, String more, boolean readsBefore) throws Exception {
        assumeFalse(database.isMySql() && more.contains("snapshot_isolation"), "MySQL has no such setting");
        try (Application application = start(database, more, 20, isolation)) {
            Facade facade = application.bean(Facade.class);
            String order = anyOrder();
            Receipt receipt = facade.book(order, readsBefore);
            assertThat(facade.book(order, readsBefore)).isEqualTo(receipt);
            assertThat(application.bean(BookingService.class).book(order, BigDecimal.ONE))
                    .isEqualTo(receipt);
            assertThat(application.bean(Ledger.class).rows(order)).isOne();
        }
    }

    @Tag("slow")
    @Tag("mariadb")
    @ParameterizedTest
    @DatabaseSource({"H2,false", "H2,true", "POSTGRESQL,false", "POSTGRESQL,true", "MARIADB,false", "MARIADB,true"})
    void keyIsHeldWhileTheTransactionLives_andReleasedAfterItsRollback(TestDatabase database, boolean withRedis)
            throws Exception {
        putRedisInFront(withRedis);
        try (Application application = start(database);
                OtherThread other = new OtherThread()) {
            Facade facade = application.bean(Facade.class);
            BookingService desk = application.bean(BookingService.class);
            String order = anyOrder();
            assertThatThrownBy(() -> facade.within(() -> {
                        desk.book(order, BigDecimal.ONE);
                        assertInProgress(other, () -> desk.book(order, BigDecimal.ONE));
                        assertInProgress(other, () -> facade.book(order, false));
                        throw new IllegalStateException("after the call");
                    }))
                    .isInstanceOf(IllegalStateException.class);
            assertThat(application.bean(Ledger.class).rows(order)).isZero();
            Receipt receipt = facade.book(order, false);
            assertThat(desk.book(order, BigDecimal.ONE)).isEqualTo(receipt);
            assertThat(application.bean(Ledger.class).rows(order)).isOne();
        }
    }

    private static void assertInProgress(OtherThread other, Callable<?> call) throws Exception {
        assertThat(other.does(() -> {
                    try {
                        return "ran: " + call.call();
                    } catch (OperationInProgressException expected) {
                        return "in progress";
                    }
                }))
                .isEqualTo("in progress");
    }

    /** A read by the library would fix the duplicate's snapshot, in which the first call never commits. */
    @Tag("slow")
    @Tag("mariadb")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void duplicateThatCameBeforeTheCommit_getsTheResultAfterIt_inTheSameTransaction(boolean withRedis)
            throws Exception {
        putRedisInFront(withRedis);
        try (Application application = start(TestDatabase.MARIADB, "", 20, TransactionIsolation.REPEATABLE_READ);
                OtherThread other = new OtherThread()) {
            Facade facade = application.bean(Facade.class);
            UserTransaction ofDuplicate = application.bean(Nesting.class).transaction();
            String order = anyOrder();
            other.runs(ofDuplicate::begin);
            try {
                Receipt receipt = facade.within(() -> {
                    Receipt first = facade.book(order, false);
                    assertInProgress(
                            other, () -> application.bean(BookingService.class).book(order, BigDecimal.ONE));
                    return first;
                });

                assertThat(other.does(() -> facade.book(order, false))).isEqualTo(receipt);
                assertThat(other.does(() -> application.bean(Ledger.class).rows(order)))
                        .isOne();
            } finally {
                other.runs(ofDuplicate::rollback);
            }
        }
    }

    /** No further try in this transaction could see the first call's result. */
    @Tag("slow")
    @Tag("mariadb")
    @ParameterizedTest
    @DatabaseSource({"H2,SERIALIZABLE", "POSTGRESQL,REPEATABLE_READ", "MARIADB,REPEATABLE_READ"})
    void duplicateOfACallAfterItsSnapshot_mustRetryItsTransaction(TestDatabase database, TransactionIsolation isolation)
            throws Exception {
        try (Application application = start(database, "", 20, isolation);
                OtherThread other = new OtherThread()) {
            Facade facade = application.bean(Facade.class);
            String order = anyOrder();

            assertThatExceptionOfType(TransactionLostException.class)
                    .isThrownBy(() -> facade.within(() -> {
                        facade.book(anyOrder(), true);
                        other.does(() -> facade.book(order, false));
                        return facade.book(order, false);
                    }))
                    .withMessageContainingAll("snapshot", "Retry in a new transaction", "READ COMMITTED");

            facade.book(order, false);
            assertThat(application.bean(Ledger.class).rows(order)).isOne();
        }
    }

    @Test
    void duplicateOfACallAfterItsSnapshot_getsTheResultUnderWait_withAWarning() throws Exception {
        try (LogBook log = LogBook.open();
                Application application = start(TestDatabase.H2, "", 20, TransactionIsolation.SERIALIZABLE);
                OtherThread other = new OtherThread()) {
            Facade facade = application.bean(Facade.class);
            BookingService desk = application.bean(BookingService.class);
            String order = anyOrder();

            facade.within(() -> {
                facade.book(anyOrder(), true);
                Receipt first = other.does(() -> desk.bookWaiting(order, BigDecimal.ONE));
                return assertThat(desk.bookWaiting(order, BigDecimal.ONE)).isEqualTo(first);
            });

            assertThat(log.warnings()).anyMatch(warning -> warning.startsWith("IDEMPOTENT-731"));
        }
    }

    /** The duplicate has read the row of the first call, and InnoDB locks what a serializable transaction reads. */
    @Tag("slow")
    @Tag("mariadb")
    @Test
    void duplicateThatBlocksTheFirstCall_doesNotWait() throws Exception {
        try (LogBook log = LogBook.open();
                Application application = start(TestDatabase.MARIADB, "", 20, TransactionIsolation.SERIALIZABLE);
                OtherThread other = new OtherThread()) {
            Facade facade = application.bean(Facade.class);
            BookingService desk = application.bean(BookingService.class);
            String order = anyOrder();
            application
                    .bean(Steps.class)
                    .on(
                            order,
                            () -> assertInProgress(
                                    other, () -> facade.within(() -> desk.bookWaiting(order, BigDecimal.ONE))));

            desk.bookWaiting(order, BigDecimal.ONE);

            assertThat(log.warnings()).anyMatch(warning -> warning.matches("IDEMPOTENT-730.*SERIALIZABLE.*"));
        }
    }

    /** The read that confirms Redis is not limited to the caller's snapshot. */
    @Test
    void duplicateOfACallAfterItsSnapshot_isReplayedIfRedisReportsIt() throws Exception {
        putRedisInFront(true);
        try (Application application = start(TestDatabase.H2, "", 20, TransactionIsolation.SERIALIZABLE);
                OtherThread other = new OtherThread()) {
            Facade facade = application.bean(Facade.class);
            String order = anyOrder();

            facade.within(() -> {
                facade.book(anyOrder(), true);
                Object first = other.does(() -> facade.book(order, false));
                return assertThat(facade.book(order, false)).isEqualTo(first);
            });

            assertThat(application.bean(Ledger.class).rows(order)).isOne();
        }
    }

    /** The caller's earlier work is gone with it. */
    @Test
    void errorAtTheLastStatementOfAClaim_losesTheTransaction() throws Exception {
        try (Application application = start(TestDatabase.H2)) {
            application.execute("ALTER TABLE idempotency_reservation ADD CHECK (OCTET_LENGTH(result) <= 10)");
            String order = anyOrder();

            assertThatExceptionOfType(TransactionLostException.class)
                    .isThrownBy(() -> application.bean(Facade.class).book(order, false))
                    .withMessageContaining("its result could not be recorded");

            assertThat(application.bean(Ledger.class).rows(order)).isZero();
        }
    }

    /** A key that a job releases when it has run: of two that come at once, one runs. */
    @Tag("slow")
    @Tag("mariadb")
    @ParameterizedTest
    @DatabaseSource({
        "H2,READ_COMMITTED,false",
        "H2,READ_COMMITTED,true",
        "POSTGRESQL,READ_COMMITTED,false",
        "POSTGRESQL,READ_COMMITTED,true",
        "MARIADB,READ_COMMITTED,false",
        "MARIADB,REPEATABLE_READ,false",
        "MARIADB,REPEATABLE_READ,true"
    })
    void releasedKey_isClaimedByOneOfTwo(TestDatabase database, TransactionIsolation isolation, boolean withRedis)
            throws Exception {
        putRedisInFront(withRedis);
        settings.put("idempotent.suppress-checks", "job:735");
        try (Application application = start(database, "", 20, isolation);
                OtherThread other = new OtherThread()) {
            Facade facade = application.bean(Facade.class);
            BookingService desk = application.bean(BookingService.class);
            String order = anyOrder();
            facade.within(() -> desk.job(order));
            facade.within(() -> {
                desk.job(order);
                assertInProgress(other, () -> facade.within(() -> desk.job(order)));
                return null;
            });
            facade.within(() -> desk.job(order));
            assertThat(application.bean(Ledger.class).rows(order)).isEqualTo(3);
        }
    }

    /** InnoDB locks the gap before a row that made an insert fail as a duplicate. */
    @Tag("slow")
    @Tag("mariadb")
    @ParameterizedTest
    @DatabaseSource({"POSTGRESQL,REPEATABLE_READ", "MARIADB,READ_COMMITTED", "MARIADB,REPEATABLE_READ"})
    void firstCalls_runBesideATransactionWithADuplicate(TestDatabase database, TransactionIsolation isolation)
            throws Exception {
        try (Application application = start(database, "", 20, isolation);
                OtherThread other = new OtherThread()) {
            Facade facade = application.bean(Facade.class);
            String done = anyOrder();
            facade.book(done, false);
            UserTransaction outer = application.bean(Nesting.class).transaction();
            // A busy machine takes longer for the calls than the usual minute.
            outer.setTransactionTimeout(600);
            try {
                facade.within(() -> {
                    facade.book(done, false);
                    other.runs(() -> {
                        for (int i = 0; i < 1000; i++) {
                            facade.book(anyOrder(), false);
                        }
                    });
                    return null;
                });
            } finally {
                outer.setTransactionTimeout(0);
            }
            assertThat(application.number("SELECT COUNT(*) FROM idempotency_reservation WHERE state = 'S'"))
                    .isEqualTo(1001);
        }
    }

    /** Each holds one connection; none asks for a second one, nor waits for anything else. */
    @Tag("slow")
    @Tag("mariadb")
    @ParameterizedTest
    @DatabaseSource({"H2", "POSTGRESQL", "MARIADB"})
    void fortyCallersOnFourConnections_getOn(TestDatabase database) throws Exception {
        try (Application application = start(database, "", 4, TransactionIsolation.READ_COMMITTED)) {
            timesAsLongAsAnInsert(application, 200, () -> {});

            assertThat(timesAsLongAsAnInsert(application, 1000, () -> {})).isLessThan(FEW_INSERTS);
        }
    }

    /** As if each call waited for something, so that all of them together got to a few a second. */
    @Tag("slow")
    @Test
    void callsThatWait_areNoticed() throws Exception {
        try (Application application = start(TestDatabase.H2, "", 4, TransactionIsolation.READ_COMMITTED)) {
            timesAsLongAsAnInsert(application, 200, () -> {});

            Runnable pause = () -> LockSupport.parkNanos(Duration.ofSeconds(5).toNanos());
            assertThat(timesAsLongAsAnInsert(application, 4, pause)).isGreaterThan(FEW_INSERTS);
        }
    }

    /**
     * Has forty callers book, and compares what their idempotent calls take with one insert of the same transactions, so that it
     * does not matter how fast the machine is.
     */
    private static long timesAsLongAsAnInsert(Application application, int calls, Runnable pause) throws Exception {
        Facade facade = application.bean(Facade.class);
        Ledger ledger = application.bean(Ledger.class);
        ExecutorService callers = Executors.newFixedThreadPool(40);
        LongAdder inserts = new LongAdder();
        LongAdder guarded = new LongAdder();
        List<Future<?>> all = new ArrayList<>();
        for (int call = 0; call < calls; call++) {
            all.add(callers.submit(() -> facade.within(() -> {
                ledger.rows("none"); // waits for a connection
                long begin = System.nanoTime();
                ledger.add(anyOrder());
                long between = System.nanoTime();
                pause.run();
                facade.book(anyOrder(), false);
                guarded.add(System.nanoTime() - between);
                inserts.add(between - begin);
                return null;
            })));
        }
        for (Future<?> one : all) {
            one.get(2, TimeUnit.MINUTES);
        }
        callers.shutdown();
        return guarded.sum() / inserts.sum();
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "H2"})
    void serializableCallsWithDifferentKeys_doNotConflict(TestDatabase database) throws Exception {
        try (Application application = start(database, "", 20, TransactionIsolation.SERIALIZABLE)) {
            Facade facade = application.bean(Facade.class);
            BookingService desk = application.bean(BookingService.class);
            ExecutorService callers = Executors.newFixedThreadPool(8);
            List<Future<?>> all = new ArrayList<>();
            for (int caller = 0; caller < 8; caller++) {
                all.add(callers.submit(() -> {
                    for (int i = 0; i < 40; i++) {
                        facade.book(anyOrder(), false);
                        desk.book(anyOrder(), BigDecimal.ONE);
                    }
                    return null;
                }));
            }
            for (Future<?> one : all) {
                one.get(2, TimeUnit.MINUTES);
            }
            callers.shutdown();
        }
    }

    /** A transaction has room for one datasource that is not XA. */
    @Test
    void methodThatWritesToAnotherDatasource_fails_andRollsBack() throws Exception {
        try (AgroalDataSource elsewhere = JtaServer.pool(TestDatabase.H2.newUrl(), 20);
                Application application = start(TestDatabase.H2);
                LogBook log = LogBook.open()) {
            // The library's marker has taken the transaction's one place, so the pool rejects the method's connection.
            assertThatExceptionOfType(SQLException.class)
                    .isThrownBy(() -> application.bean(Elsewhere.class).pay(anyOrder(), elsewhere));

            assertThat(log.warnings())
                    .anySatisfy(warning -> assertThat(warning)
                            .contains(
                                    "IDEMPOTENT-397",
                                    "XA is required",
                                    "name that one in idempotent.datasource, or make both XA"));
        }
    }

    /** What the caller would lose anyway is rejected before it runs. */
    @Test
    void transactionThatCanOnlyRollBack_rejectsTheCall() throws Exception {
        try (Application application = start(TestDatabase.H2)) {
            UserTransaction outer = application.bean(Nesting.class).transaction();
            String order = anyOrder();
            outer.begin();
            outer.setRollbackOnly();
            assertThatExceptionOfType(TransactionLostException.class)
                    .isThrownBy(() -> application.bean(BookingService.class).book(order, BigDecimal.ONE));
            outer.rollback();
            application.bean(BookingService.class).book(order, BigDecimal.ONE);
            assertThat(application.bean(Ledger.class).rows(order)).isOne();
        }
    }

    /** A timeout has ended it, though the thread is still in it. */
    @Test
    void transactionThatTimedOut_rejectsTheCall() throws Exception {
        try (Application application = start(TestDatabase.H2)) {
            UserTransaction outer = application.bean(Nesting.class).transaction();
            String order = anyOrder();
            outer.setTransactionTimeout(1);
            outer.begin();
            try {
                Eventually.holds(Duration.ofSeconds(30), () -> isRolledBack(outer));
                assertThatExceptionOfType(TransactionLostException.class)
                        .isThrownBy(() -> application.bean(BookingService.class).book(order, BigDecimal.ONE));
            } finally {
                outer.rollback();
                outer.setTransactionTimeout(0);
            }
            application.bean(BookingService.class).book(order, BigDecimal.ONE);
            assertThat(application.bean(Ledger.class).rows(order)).isOne();
        }
    }

    private static boolean isRolledBack(UserTransaction transaction) {
        try {
            return transaction.getStatus() == Status.STATUS_ROLLEDBACK;
        } catch (SystemException failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** As an observer with AFTER_FAILURE does, which tells a customer that an order has failed. */
    @Test
    void callThatFollowsARollback_runsInATransactionOfItsOwn() throws Exception {
        try (Application application = start(TestDatabase.H2)) {
            Recursive recursive = application.bean(Recursive.class);
            String order = anyOrder();
            List<Throwable> failures = new ArrayList<>();
            UserTransaction outer = application.bean(Nesting.class).transaction();
            outer.begin();
            application
                    .bean(TransactionSynchronizationRegistry.class)
                    .registerInterposedSynchronization(new Synchronization() {
                        @Override
                        public void beforeCompletion() {
                            failures.add(new AssertionError("It commits"));
                        }

                        @Override
                        public void afterCompletion(int status) {
                            failures.add(catchThrowable(() -> recursive.pay(order, 0)));
                        }
                    });
            outer.rollback();
            assertThat(failures).containsOnlyNulls();
            assertThat(application.bean(Ledger.class).rows(order)).isOne();
        }
    }

    /** What it does is not part of the call around it: that one may fail yet. */
    @Test
    void sameCallWithinItself_inATransactionOfItsOwn_isInProgress() throws Exception {
        try (Application application = start(TestDatabase.H2)) {
            Recursive recursive = application.bean(Recursive.class);
            String order = anyOrder();
            assertThatExceptionOfType(OperationInProgressException.class).isThrownBy(() -> recursive.pay(order, 1));
            recursive.pay(order, 0);
            assertThat(application.bean(Ledger.class).rows(order)).isOne();
        }
    }

    /** Beyond its share of the database's locks one transaction is rejected, and disturbs no other call. */
    @Tag("mariadb")
    @Tag("nightly")
    @Test
    void twentyThousandCallsInOneTransaction_leaveRoomForOthers() throws Exception {
        UserTransaction outer = com.arjuna.ats.jta.UserTransaction.userTransaction();
        // On a busy machine the calls take longer than the default timeout.
        outer.setTransactionTimeout(600);
        try (Application application = start(TestDatabase.POSTGRESQL);
                OtherThread other = new OtherThread()) {
            Facade facade = application.bean(Facade.class);
            CountDownLatch full = new CountDownLatch(1);
            Future<Integer> others = other.begins(() -> {
                assertThat(full.await(5, TimeUnit.MINUTES)).isTrue();
                for (int i = 0; i < 200; i++) {
                    facade.book(anyOrder(), false);
                }
                return 200;
            });
            assertThatThrownBy(() -> facade.within(() -> {
                        try {
                            for (int i = 0; i < 20_000; i++) {
                                facade.book(anyOrder(), false);
                            }
                        } finally {
                            full.countDown();
                            others.get(Duration.ofMinutes(5).toSeconds(), TimeUnit.SECONDS);
                        }
                        return null;
                    }))
                    .isInstanceOf(TransactionLostException.class)
                    .cause()
                    .hasMessageContaining("commit in pieces");
            assertThat(others.get()).isEqualTo(200);
        } finally {
            outer.setTransactionTimeout(0);
        }
    }
}
