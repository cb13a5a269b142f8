// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.agroal.api.AgroalDataSource;
import io.idempotent.CallResult;
import io.idempotent.CallResult.Status;
import io.idempotent.Idempotency;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.IdempotentOperation.ItemAction;
import io.idempotent.KeyedCall;
import io.idempotent.Recovery;
import io.idempotent.StoreUnavailableException;
import io.idempotent.TransactionLostException;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.jobs.CallsThatSkipTest.Timer;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.ForwardingPool;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What the library checks and records when a transaction ends, after its calls have returned. */
class CallersCommitTest {
    private final String url = TestDatabase.H2.newUrl();
    private final AgroalDataSource pool = JtaServer.pool(url, 5);
    private final AtomicReference<Callable<Connection>> connections = new AtomicReference<>(pool::getConnection);

    /** Each test has its own application, because the library logs an outage only once. */
    private final Application application = start();

    private final String order = UUID.randomUUID().toString();
    private final Timer caller = application.bean(Timer.class);
    private final Ledger ledger = application.bean(Ledger.class);
    private final LogBook log = LogBook.open();

    @ApplicationScoped
    static class Stages {
        @Transactional(rollbackOn = Exception.class)
        @Idempotent(
                name = "stage",
                key = "#{order}",
                recovery = Recovery.RETRY,
                payload = {})
        CompletionStage<String> start(String order, KeyedCall.Action work) throws Exception {
            work.run();
            return CompletableFuture.completedFuture("done");
        }
    }

    private Application start() {
        AgroalDataSource source = ForwardingPool.of((method, arguments) ->
                method.getName().equals("getConnection") ? connections.get().call() : method.invoke(pool, arguments));
        Application started = Application.start(
                TestDatabase.H2,
                source,
                Map.of(
                        "idempotent.datasource",
                        "default",
                        "idempotent.suppress-checks",
                        "unchecked:346",
                        "idempotent.reconcile.interval",
                        "PT1H"),
                Timer.class,
                Stages.class,
                Ledger.class);
        started.execute(Ledger.table(TestDatabase.H2));
        return started;
    }

    @AfterEach
    void stop() {
        connections.set(pool::getConnection);
        log.close();
        application.close();
    }

    private IdempotentOperation<Void> operation(String name) {
        return application.bean(Idempotency.class).operation(name).build();
    }

    private void book(String operation) throws Exception {
        operation(operation).key(order).run(() -> ledger.add(order));
    }

    /** As Payara's XA pools do. */
    @Test
    void poolThatEnlistsNothingDuringTheCommit_causesNoWarning() throws Exception {
        caller.fire(() -> {
            book("book");
            connections.set(() -> DriverManager.getConnection(url));
        });

        assertThat(ledger.rows(order)).isOne();
        assertThat(log.warnings()).isEmpty();
    }

    @Test
    void poolThatGivesNoConnectionDuringTheCommit_letsItPass() throws Exception {
        caller.fire(() -> {
            book("book");
            connections.set(() -> {
                throw new SQLException("The transaction is completing", "25000");
            });
        });
        connections.set(pool::getConnection);

        assertThat(ledger.rows(order)).isOne();
    }

    @Test
    void checkThatFails_failsTheCommit() throws Exception {
        assertThatThrownBy(() -> caller.fire(() -> {
                    book("book");
                    connections.set(() -> {
                        Connection broken = pool.getConnection();
                        broken.close();
                        return broken;
                    });
                }))
                .hasStackTraceContaining("reported an error before the commit");
        connections.set(pool::getConnection);

        assertThat(ledger.rows(order)).isZero();
    }

    @Test
    void callThatTheDatabaseUndoes_failsTheCommit_unlessThatCheckIsSuppressed() throws Exception {
        assertThatThrownBy(() -> bookAndUndo("book")).hasStackTraceContaining("rolled the call back");
        bookAndUndo("unchecked");

        assertThat(ledger.rows(order)).isOne();
    }

    private void bookAndUndo(String operation) throws Exception {
        caller.fire(() -> {
            book(operation);
            application.execute("ROLLBACK");
            ledger.add(order);
        });
    }

    private IdempotentOperation<Void> withOptionalKey(String name) {
        return application.bean(Idempotency.class).operation(name).optionalKey().build();
    }

    /** As when a callback catches a deadlock. */
    @Test
    void items_thatTheDatabaseRollsBack_doNotCountAsRun() throws Exception {
        IdempotentOperation<Void> book = withOptionalKey("undone");
        List<String> items = List.of("before", "victim", "after");
        ItemAction<String> work = item -> {
            ledger.add(order);
            if (item.equals("victim")) {
                application.execute("ROLLBACK");
            }
        };

        assertThat(book.runEach(items, item -> book.key(), work))
                .map(CallResult::status)
                .containsExactly(Status.RAN, Status.FAILED, Status.RAN);
        assertThatThrownBy(() -> book.runBatch(items, item -> book.key(), work))
                .isInstanceOf(TransactionLostException.class);
        assertThat(ledger.rows(order)).isEqualTo(2);

        assertThat(book.runEach(items, book::key, work))
                .map(CallResult::status)
                .containsExactly(Status.RAN, Status.FAILED, Status.RAN);
        assertThat(ledger.rows(order)).isEqualTo(4);
    }

    @Test
    void databaseThatTakesNoWrites_isNoFaultOfItemsWithoutAKey() {
        IdempotentOperation<Void> book = withOptionalKey("read-only");
        List<String> tables = List.of("ledger", "idempotency_reservation", "idempotency_lease");
        tables.forEach(table ->
                application.execute("ALTER TABLE %s ADD CONSTRAINT no_%<s CHECK (1 = 0) NOCHECK".formatted(table)));
        try {
            assertThatThrownBy(() -> book.runEach(List.of(order, order), item -> book.key(), ledger::add))
                    .isInstanceOf(StoreUnavailableException.class);
        } finally {
            tables.forEach(table -> application.execute("ALTER TABLE %s DROP CONSTRAINT no_%<s".formatted(table)));
        }
    }

    @Test
    void batchThatAnOutageEndsAfterDdl_runsWhenTheDatabaseIsBack() throws Exception {
        IdempotentOperation<Void> load = operation("load");
        List<String> lines = List.of("L-1", "L-2");
        CountDownLatch refused = new CountDownLatch(1);

        assertThatThrownBy(() -> load.runBatch(lines, load::key, line -> {
                    application.execute("CREATE TABLE staging(line INT)");
                    connections.set(() -> {
                        refused.countDown();
                        throw new SQLException("Connection refused", "08001");
                    });
                    throw new SQLException("Connection lost", "08006");
                }))
                .hasMessage("Connection lost");
        assertThat(refused.await(1, TimeUnit.MINUTES)).isTrue();
        connections.set(pool::getConnection);

        Eventually.holds(
                Duration.ofSeconds(20),
                () -> warnings("345") > 0
                        && application.number(
                                        "SELECT COUNT(*) FROM idempotency_reservation WHERE operation = 'load' AND state = 'S'")
                                == 0);
        assertThat(load.runBatch(lines, load::key, ledger::add)).isEqualTo(lines);
    }

    @Test
    void stageThatLosesItsKeyBeforeTheCallerCommits_warns() throws Exception {
        caller.fire(() -> {
            application.bean(Stages.class).start(order, () -> ledger.add(order));
            application.execute("DELETE FROM idempotency_reservation WHERE operation = 'stage'");
        });

        Eventually.holds(Duration.ofSeconds(20), () -> warnings("366") == 1);
    }

    @Test
    void failedEnlistments_areLoggedOnce_andAsAnOutageIfTheDriverSaysSo() {
        failToEnlist(new SQLException("Connection reset", "08006"));
        assertThat(warnings("385")).isOne();
        assertThat(warnings("397")).isZero();

        failToEnlist(new SQLException("Second resource"));
        assertThat(warnings("397")).isOne();
    }

    private void failToEnlist(SQLException cause) {
        connections.set(() -> {
            throw new SQLException("IJ000461: Could not enlist in transaction", cause);
        });
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> caller.fire(() -> book("book"))).isInstanceOf(TransactionLostException.class);
        }
    }

    private long warnings(String number) {
        return log.warnings().stream()
                .filter(warning -> warning.startsWith("IDEMPOTENT-" + number))
                .count();
    }
}
