// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyedCall;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.jobs.CallsThatSkipTest.Timer;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A savepoint removes the record of a call just as a deadlock does, but only the deadlock must fail the commit. */
@OnDatabases({TestDatabase.H2, TestDatabase.POSTGRESQL, TestDatabase.MARIADB, TestDatabase.HSQLDB})
class SavepointsTest {
    private static Application application;

    @Parameter
    TestDatabase database;

    private final String order = UUID.randomUUID().toString();
    private final Ledger ledger = application.bean(Ledger.class);
    private IdempotentOperation<Void> book =
            application.bean(Idempotency.class).operation(order).build();
    private final Timer caller = application.bean(Timer.class);

    @BeforeParameterizedClassInvocation
    static void start(TestDatabase database) {
        application =
                Application.start(database, Map.of("idempotent.datasource", "default"), Timer.class, Ledger.class);
        application.execute(Ledger.table(database));
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        application.close();
    }

    @Test
    void laterCallThatIsUndone_letsTheRestCommit_andRunsAtItsRetry() throws Exception {
        caller.fire(() -> {
            book("a");
            bookAndUndo("b");
        });
        assertRows(1, 0);

        book("a");
        book("b");
        assertRows(1, 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void firstCallThatIsUndone_letsTheRestCommit_ifTheDatabaseIdentifiesTransactions(int laterCalls) throws Exception {
        KeyedCall.Action transaction = () -> caller.fire(() -> {
            bookAndUndo("a");
            if (laterCalls > 0) {
                book("b");
            }
        });

        if (database == TestDatabase.MARIADB) {
            assertThatThrownBy(transaction::run).hasStackTraceContaining("suppress this check");
            assertRows(0, 0);
        } else {
            transaction.run();
            assertRows(0, laterCalls);
        }
    }

    @Test
    void undoneCall_doesNotFailACommitThatRestartsTheRetention() throws Exception {
        book = application
                .bean(Idempotency.class)
                .operation("short-" + order)
                .retention(Duration.ofSeconds(5))
                .build();

        caller.fire(() -> {
            book("a");
            bookAndUndo("b");
            Eventually.pause(Duration.ofMillis(1100));
        });

        assertRows(1, 0);
        book("b");
        assertRows(1, 1);
    }

    @Test
    void callThatIsUndone_isNotReplayedInItsTransaction() throws Exception {
        assertThatThrownBy(() -> caller.fire(() -> {
                    book("a");
                    bookAndUndo("b");
                    book("b");
                }))
                .hasStackTraceContaining("Retry the call in a new transaction");
        assertRows(0, 0);
    }

    @Test
    void rollbackAfterASavepoint_failsTheCommit() throws Exception {
        assertThatThrownBy(() -> caller.fire(() -> {
                    book("a");
                    bookAndUndo("b");
                    loseTransaction();
                }))
                .hasStackTraceContaining(database == TestDatabase.POSTGRESQL ? "was caught" : "rolled the call back");
        assertRows(0, 0);
    }

    @Test
    void rollbackAfterTheFirstCallWasCommitted_failsTheCommit() throws Exception {
        assertThatThrownBy(() -> caller.fire(() -> {
                    book("a");
                    application.execute("COMMIT"); // as DDL does
                    book("b");
                    loseTransaction();
                }))
                .hasStackTraceContaining(database == TestDatabase.POSTGRESQL ? "was caught" : "rolled the call back");
        assertRows(1, 0);
    }

    /** Leaves the connection as a caught deadlock does. */
    private void loseTransaction() throws SQLException {
        if (database == TestDatabase.POSTGRESQL) {
            assertThatThrownBy(() -> application.execute("DELETE FROM nowhere")).hasStackTraceContaining("nowhere");
        } else {
            application.execute("ROLLBACK");
            ledger.add(order + "b");
        }
    }

    private void book(String key) throws Exception {
        book.key(key).run(() -> ledger.add(order + key));
    }

    private void bookAndUndo(String key) throws Exception {
        application.execute("SAVEPOINT item");
        book(key);
        application.execute("ROLLBACK TO SAVEPOINT item");
    }

    private void assertRows(long a, long b) throws SQLException {
        assertThat(List.of(ledger.rows(order + "a"), ledger.rows(order + "b"))).containsExactly(a, b);
    }
}
