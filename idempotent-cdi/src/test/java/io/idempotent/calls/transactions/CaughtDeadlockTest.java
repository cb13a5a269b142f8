// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.FutureTask;

import io.idempotent.CallResult.Status;
import io.idempotent.Idempotency;
import io.idempotent.KeyedCall;
import io.idempotent.TransactionLostException;
import io.idempotent.calls.Ledger;
import io.idempotent.testing.Application;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A call that has reserved its key is not done if the database has rolled back a part of its method. */
@OnDatabases({TestDatabase.H2, TestDatabase.MARIADB})
@SuppressWarnings("NullAway.Init") // JUnit sets the fields.
class CaughtDeadlockTest {
    private static String url;
    private static Application application;

    @Parameter
    TestDatabase database;

    private final Ledger ledger = application.bean(Ledger.class);
    private final String order = UUID.randomUUID().toString();
    private final KeyedCall<Void> book = application
            .bean(Idempotency.class)
            .operation("book")
            .dontRollbackOn(IOException.class)
            .build()
            .key(order);

    @BeforeParameterizedClassInvocation
    static void start(TestDatabase database) {
        url = database.newUrl();
        application = Application.start(
                database, JtaServer.pool(url, 4), Map.of("idempotent.datasource", "default"), Ledger.class);
        application.execute(Ledger.table(database));
        application.execute("CREATE TABLE contended (id INT PRIMARY KEY, turns INT)");
        application.execute("INSERT INTO contended VALUES (1, 0), (2, 0)");
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        application.close();
    }

    @Test
    void methodThatGoesOn_fails_andItsRetryRunsOnce() throws Exception {
        try (LogBook log = LogBook.open()) {
            assertThatThrownBy(() -> book.run(this::writeAroundADeadlock))
                    .isInstanceOf(TransactionLostException.class)
                    .hasMessageContaining("deadlock");
            assertThat(log.warnings()).anyMatch(warning -> warning.startsWith("IDEMPOTENT-346"));
        }

        assertRetryRunsOnce();
    }

    @Test
    void exceptionThatIsMeantToCommit_commitsNothingAfterTheDeadlock() throws Exception {
        assertThatThrownBy(() -> book.run(() -> {
                    writeAroundADeadlock();
                    throw new IOException("declined");
                }))
                .isInstanceOf(IOException.class);

        assertRetryRunsOnce();
    }

    @Test
    void ddlASavepointAndAHarmlessError_areNoDeadlock() throws Exception {
        book.run(() -> {
            ledger.add(order);
            application.execute("SAVEPOINT trial");
            assertThatThrownBy(() -> application.execute("INSERT INTO contended VALUES (1, 0)"))
                    .hasStackTraceContaining("SQLIntegrityConstraintViolationException");
            application.execute("ROLLBACK TO SAVEPOINT trial");
            application.execute("CREATE TABLE staging (line INT)");
        });

        assertIsDoneOnce();
    }

    private void assertRetryRunsOnce() throws Exception {
        assertThat(ledger.rows(order)).isZero();
        assertThat(book.runWithStatus(() -> ledger.add(order))).isEqualTo(Status.RAN);
        assertIsDoneOnce();
    }

    private void assertIsDoneOnce() throws Exception {
        assertThat(book.runWithStatus(() -> ledger.add(order))).isEqualTo(Status.REPLAYED);
        assertThat(ledger.rows(order)).isOne();
        assertThat(application.number("SELECT COUNT(*) FROM idempotency_lease WHERE reservation_id < 0"))
                .as("markers")
                .isZero();
    }

    /** H2 has no rule for choosing the loser of a deadlock, so its rollback is staged. */
    private void writeAroundADeadlock() throws Exception {
        ledger.add(order);
        if (database == TestDatabase.H2) {
            application.execute("ROLLBACK");
        } else {
            loseDeadlock();
        }
        ledger.add(order);
    }

    /** InnoDB rolls back the transaction that has written less, whichever of the two closes the cycle. */
    private void loseDeadlock() throws Exception {
        try (Connection other = DriverManager.getConnection(url);
                Statement winner = other.createStatement()) {
            other.setAutoCommit(false);
            for (int write = 0; write < 100; write++) {
                winner.execute(turn(2));
            }
            application.execute(turn(1));
            FutureTask<Boolean> crossing = new FutureTask<>(() -> winner.execute(turn(1)));
            Thread.startVirtualThread(crossing);

            assertThatThrownBy(() -> application.execute(turn(2))).hasStackTraceContaining("Deadlock");
            crossing.get();
            other.rollback();
        }
    }

    private static String turn(int row) {
        return "UPDATE contended SET turns = turns + 1 WHERE id = " + row;
    }
}
