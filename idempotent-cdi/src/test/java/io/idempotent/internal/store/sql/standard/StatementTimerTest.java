// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.standard;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;

import io.idempotent.internal.store.sql.Undo;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Tag("slow")
class StatementTimerTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @AutoClose
    private final Connection connection = DriverManager.getConnection(TestDatabase.POSTGRESQL.newUrl());

    private final Statement statement = connection.createStatement();
    private final String name = "timer-" + System.identityHashCode(this);
    private final StatementTimer timer = new StatementTimer(name);

    StatementTimerTest() throws SQLException {}

    @SuppressWarnings("try") // the resource is only there to be closed
    private void execute(String sql, Duration timeout) throws SQLException {
        try (Undo watch = timer.watch(statement, timeout)) {
            statement.execute(sql);
        }
    }

    private void assertCancels() {
        assertThatThrownBy(() -> execute("SELECT pg_sleep(60)", Duration.ZERO))
                .isInstanceOfSatisfying(
                        SQLException.class,
                        error -> assertThat(error.getSQLState()).isEqualTo("57014"));
    }

    @Test
    void lateStatement_isCancelled_alsoAfterTheIdleThreadHasEnded() throws Exception {
        assertCancels();
        assertThat(statement.execute("SELECT pg_sleep(0.5)"))
                .as("the next one is left alone")
                .isTrue();

        Eventually.holds(
                PATIENCE,
                () -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().endsWith(name)));
        assertCancels();
    }

    @Test
    void timeoutOfThePool_isReplaced_andRestored() throws Exception {
        statement.setQueryTimeout(1);

        execute("SELECT pg_sleep(1.2)", PATIENCE);

        assertThat(statement.getQueryTimeout()).isOne();
    }

    /** Like a commit that waits for a synchronous standby. */
    @Test
    void autoCommitThatSucceedsAfterItsCancellation_fails() {
        String swallowing = "DO $$ BEGIN PERFORM pg_sleep(60); EXCEPTION WHEN query_canceled THEN NULL; END $$";

        assertThatThrownBy(() -> execute(swallowing, Duration.ofSeconds(1))).isInstanceOf(SQLTimeoutException.class);
    }
}
