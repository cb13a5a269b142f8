// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;

import jakarta.transaction.RollbackException;
import jakarta.transaction.TransactionalException;

import io.agroal.api.AgroalDataSource;
import io.idempotent.CallResult;
import io.idempotent.CallResult.Status;
import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.IdempotentOperation.ItemAction;
import io.idempotent.KeyedCall.Action;
import io.idempotent.TransactionLostException;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.jobs.CallsThatSkipTest.Timer;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.ForwardingPool;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * In an XA branch of MariaDB or MySQL, a void call writes its record with the insert alone. These tests stage what the
 * omitted statements guard against. The datasource routes to an XA pool at startup, and some tests switch it to a pool
 * without XA.
 */
@Tag("slow")
@Tag("mariadb")
@ParameterizedClass(name = "{0}")
@MethodSource("drivers")
class XaBranchTest {
    private static final TestDatabase DATABASE = TestDatabase.MARIADB;
    private static final Map<String, String> XA_DATA_SOURCES =
            Map.of("mariadb", "org.mariadb.jdbc.MariaDbDataSource", "mysql", "com.mysql.cj.jdbc.MysqlXADataSource");
    private static final AtomicReference<AgroalDataSource> ROUTE = new AtomicReference<>();
    private static final String IGNORE_DEADLOCK =
            "DECLARE CONTINUE HANDLER FOR 1213 BEGIN END; UPDATE contended SET changes = changes + 1 WHERE id = 2; END";

    private static String url;
    private static AgroalDataSource xaPool;
    private static AgroalDataSource localPool;
    private static Application application;

    @Parameter
    String driver;

    private final String order = UUID.randomUUID().toString();
    private final Ledger ledger = application.bean(Ledger.class);
    private final Timer caller = application.bean(Timer.class);
    private final IdempotentOperation<Void> book =
            application.bean(Idempotency.class).operation(order).build();

    enum Catcher {
        METHOD,
        CALLER_BEFORE_THE_CALL,
        CALLER_AFTER_THE_CALL,
        STORED_PROCEDURE
    }

    static List<String> drivers() {
        return DATABASE.isMySql() ? List.of("mysql") : List.of("mariadb", "mysql");
    }

    @BeforeParameterizedClassInvocation
    static void start(String driver) {
        url = DATABASE.newUrl().replaceFirst("jdbc:\\w+", "jdbc:" + driver);
        xaPool = JtaServer.xaPool(url, 5, XA_DATA_SOURCES.get(driver));
        localPool = JtaServer.pool(url, 10);
        ROUTE.set(xaPool);
        AgroalDataSource router = ForwardingPool.of((method, arguments) -> method.invoke(ROUTE.get(), arguments));
        application = Application.start(
                DATABASE,
                router,
                Map.of("idempotent.datasource", "default", "idempotent.suppress-checks", "*:760"),
                Timer.class,
                Ledger.class);
        application.execute(Ledger.table(DATABASE));
        application.execute("CREATE TABLE contended(id INT PRIMARY KEY, changes INT)");
        application.execute("INSERT INTO contended VALUES (1, 0), (2, 0)");
        if (DATABASE.isMySql()) {
            application.execute("CREATE PROCEDURE ignore_deadlock() BEGIN " + IGNORE_DEADLOCK);
        }
    }

    @AfterEach
    void routeToXa() {
        ROUTE.set(xaPool);
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        application.close();
        localPool.close();
    }

    @ParameterizedTest
    @EnumSource
    void deadlockThatIsCaught_andFollowedByWrites_commitsNothing(Catcher catcher) throws Exception {
        assertThatThrownBy(() -> caller.fire(() -> {
                    if (catcher == Catcher.CALLER_BEFORE_THE_CALL) {
                        catchDeadlock(catcher);
                    }
                    book.key("a").run(() -> {
                        ledger.add(order + "a");
                        if (catcher == Catcher.METHOD || catcher == Catcher.STORED_PROCEDURE) {
                            catchDeadlock(catcher);
                        }
                    });
                    if (catcher == Catcher.CALLER_AFTER_THE_CALL) {
                        catchDeadlock(catcher);
                    }
                }))
                .isInstanceOfAny(RollbackException.class, TransactionalException.class, TransactionLostException.class);
        assertRows(0, 0);

        bookTwice("a");
        assertRows(1, 0);
    }

    @Test
    void deadlockThatAnItemCatches_failsThatItem_andNoOther() throws Exception {
        List<String> items = List.of("a", "victim", "c");
        ItemAction<String> work = item -> {
            ledger.add(order + item);
            if (item.equals("victim")) {
                catchDeadlock(Catcher.METHOD);
            }
        };

        // MySQL rejects the next item's write, and MariaDB the commit.
        assertThatThrownBy(() -> book.runBatch(items, book::key, work))
                .hasStackTraceContaining(DATABASE.isMySql() ? "XA_RBDEADLOCK" : "RollbackException");
        assertRows(0, 0);

        assertThat(book.runEach(items, book::key, work))
                .map(CallResult::status)
                .containsExactly(Status.RAN, Status.FAILED, Status.RAN);
        assertThat(book.runBatch(items, book::key, item -> {})).containsExactly("victim");
        assertRows(1, 0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE TABLE staging(line INT)",
                "TRUNCATE TABLE contended",
                "LOCK TABLES contended WRITE",
                "COMMIT",
                "ROLLBACK",
                "BEGIN"
            })
    void statementThatWouldEndTheTransaction_isRejected_andCommitsNoRecord(String statement) throws Exception {
        assertThatThrownBy(() -> caller.fire(() -> book.key("a").run(() -> {
                    ledger.add(order + "a");
                    application.execute(statement);
                })))
                .hasStackTraceContaining("XAER_RMFAIL");
        assertRows(0, 0);

        bookTwice("a");
        assertRows(1, 0);
    }

    @Test
    void firstCallThatASavepointUndoes_letsTheRestCommit_andRunsAtItsRetry() throws Exception {
        caller.fire(() -> {
            undo(() -> book("a"));
            book("b");
        });
        assertRows(0, 1);

        bookTwice("a");
        bookTwice("b");
        assertRows(1, 1);
    }

    /** The record of the void call proves that the transaction is still the same. */
    @Test
    void laterCallWithAResultThatASavepointUndoes_letsTheRestCommit() throws Exception {
        IdempotentOperation<Long> withResult = application
                .bean(Idempotency.class)
                .operation(order + "-result", Long.class)
                .build();

        caller.fire(() -> {
            book("a");
            undo(() -> withResult.key("b").call(() -> ledger.add(order + "b")));
        });

        assertRows(1, 0);
    }

    @Test
    void callThatASavepointUndoes_isNotReplayedInItsTransaction() throws Exception {
        assertThatThrownBy(() -> caller.fire(() -> {
                    undo(() -> book("a"));
                    book("a");
                }))
                .hasStackTraceContaining("Retry the call in a new transaction");
        assertRows(0, 0);
    }

    /** Agroal 2.8 and 3.0.1 let the statement end, and then often commit the write that follows it. */
    @Test
    void timeoutDuringAStatement_commitsNoLaterWrite() throws Exception {
        assertThatThrownBy(() -> caller.fire(() -> book.key("a").run(() -> {
                    JtaServer.timeOutSoon();
                    application.number("SELECT SLEEP(10)");
                    ledger.add(order + "a");
                })))
                .isInstanceOf(Exception.class);

        assertRows(0, 0);
    }

    @Test
    void routeWithoutXa_stillDetectsACaughtDeadlock() throws Exception {
        ROUTE.set(localPool);

        assertThatThrownBy(() -> caller.fire(() -> {
                    book("a");
                    catchDeadlock(Catcher.CALLER_AFTER_THE_CALL);
                }))
                .hasStackTraceContaining("rolled the call back");
        assertRows(0, 0);

        bookTwice("a");
        assertRows(1, 0);
    }

    @Test
    void routeWithoutXa_doesNotLetDdlCommitASuccess() throws Exception {
        ROUTE.set(localPool);
        List<String> items = List.of("a", "b");

        assertThatThrownBy(() -> book.runBatch(items, book::key, item -> {
                    application.execute("CREATE TABLE IF NOT EXISTS staged_lines(line INT)");
                    throw new IllegalStateException("after DDL");
                }))
                .hasMessage("after DDL");

        String successes = "SELECT COUNT(*) FROM idempotency_reservation WHERE state = 'S' AND operation = '%s'";
        Eventually.holds(Duration.ofSeconds(60), () -> application.number(successes.formatted(order)) == 0);
        assertThat(book.runBatch(items, book::key, item -> ledger.add(order + item)))
                .isEqualTo(items);
        assertRows(1, 1);
    }

    /** Loses a real deadlock, because InnoDB rolls back the transaction that has written less. Then writes row b. */
    private void catchDeadlock(Catcher catcher) throws Exception {
        String change = "UPDATE contended SET changes = changes + 1 WHERE id = ";
        try (OtherThread thread = new OtherThread();
                Connection rival = DriverManager.getConnection(url);
                Statement statement = rival.createStatement()) {
            rival.setAutoCommit(false);
            statement.execute("INSERT INTO ledger(order_no) VALUES ('')" + ", ('')".repeat(100));
            statement.execute(change + 2);
            application.execute(change + 1);
            Future<Boolean> rivalsChange = thread.begins(() -> statement.execute(change + 1));
            if (catcher == Catcher.STORED_PROCEDURE) {
                // The MariaDB of the tests has no table for procedures.
                application.execute(
                        DATABASE.isMySql() ? "CALL ignore_deadlock()" : "BEGIN NOT ATOMIC " + IGNORE_DEADLOCK);
            } else {
                assertThatThrownBy(() -> application.execute(change + 2)).hasStackTraceContaining("Deadlock found");
            }
            assertThat(rivalsChange).succeedsWithin(Duration.ofMinutes(1));
            rival.rollback();
        }
        try {
            ledger.add(order + "b");
        } catch (SQLException rejected) {
            // MySQL rejects every further write of the branch. The application ignores that, too.
            assertThat(rejected.getMessage()).containsAnyOf("XAER_RMFAIL", "XA_RBDEADLOCK");
        }
    }

    private static void undo(Action call) throws Exception {
        application.execute("SAVEPOINT item");
        call.run();
        application.execute("ROLLBACK TO SAVEPOINT item");
    }

    private void book(String key) throws Exception {
        book.key(key).run(() -> ledger.add(order + key));
    }

    private void bookTwice(String key) throws Exception {
        caller.fire(() -> book(key));
        caller.fire(() -> book(key));
    }

    private void assertRows(long a, long b) throws Exception {
        assertThat(List.of(ledger.rows(order + "a"), ledger.rows(order + "b"))).containsExactly(a, b);
    }
}
