// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Synchronization;

import io.agroal.api.AgroalDataSource;
import io.idempotent.CallResult;
import io.idempotent.Idempotency;
import io.idempotent.KeyedCall;
import io.idempotent.calls.BookingService;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.Receipt;
import io.idempotent.calls.Steps;
import io.idempotent.calls.jobs.CallsThatSkipTest.Timer;
import io.idempotent.calls.transactions.JoinedCallsTest.Facade;
import io.idempotent.testing.Application;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.catchThrowable;

/** After a failed statement PostgreSQL replies to a COMMIT with a rollback, and its driver reports success. */
@Tag("slow")
class SilentRollbackTest {
    private static RedisProcess redis;
    private static Application application;

    private final String order = UUID.randomUUID().toString();
    private final BookingService desk = application.bean(BookingService.class);
    private final Facade facade = application.bean(Facade.class);
    private final Audit audit = application.bean(Audit.class);
    private final Ledger ledger = application.bean(Ledger.class);

    /** Writes a line that the application can do without, and so catches what goes wrong. */
    @ApplicationScoped
    public static class Audit {
        @Inject
        DataSource source;

        public void failInSilence() throws SQLException {
            try (Connection connection = source.getConnection();
                    Statement statement = connection.createStatement()) {
                assertThat(catchThrowable(() -> statement.execute("INSERT INTO no_such_table VALUES (1)")))
                        .isInstanceOf(SQLException.class);
            }
        }

        public void failAndRecover() throws SQLException {
            try (Connection connection = source.getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("SAVEPOINT audit");
                failInSilence();
                statement.execute("ROLLBACK TO SAVEPOINT audit");
            }
        }

        /** As a container does for an observer with BEFORE_COMPLETION. */
        public void failBeforeTheCommit() throws Exception {
            com.arjuna.ats.jta.TransactionManager.transactionManager()
                    .getTransaction()
                    .registerSynchronization(new Synchronization() {
                        @Override
                        public void beforeCompletion() {
                            assertThatNoException().isThrownBy(Audit.this::failInSilence);
                        }

                        @Override
                        public void afterCompletion(int status) {}
                    });
        }
    }

    @BeforeAll
    static void start() {
        redis = RedisProcess.started();
        application = Application.start(
                TestDatabase.POSTGRESQL,
                Map.of("idempotent.datasource", "default", "idempotent.redis.address", redis.address()),
                Audit.class,
                CallersCommitTest.Stages.class,
                Facade.class,
                BookingService.class,
                Ledger.class,
                Steps.class);
        application.execute(Ledger.table(TestDatabase.POSTGRESQL));
    }

    @AfterAll
    static void stop() {
        application.close();
        redis.close();
    }

    @Test
    void observerThatCatchesAnErrorBeforeTheCommit_failsTheCall_andTheNextDeliveryRuns() throws Exception {
        assertFailsWithReason(audit::failBeforeTheCommit);
    }

    @Test
    void methodThatCatchesAnError_failsWithTheReason_andTheNextDeliveryRuns() throws Exception {
        assertFailsWithReason(audit::failInSilence);
    }

    @Test
    void methodThatLetsAnErrorPass_isNotWarnedOf() throws Exception {
        application.bean(Steps.class).on(order, () -> ledger.add("too long".repeat(100)));
        try (LogBook log = LogBook.open()) {
            assertThat(catchThrowable(() -> desk.book(order, BigDecimal.ONE))).isInstanceOf(SQLException.class);

            assertThat(log.warnings()).noneMatch(warning -> warning.contains("was caught"));
        }
        application.bean(Steps.class).clear(order);
        assertNextDeliveryRuns();
    }

    @Test
    void callerThatReturnsToASavepoint_commits() throws Exception {
        Receipt first = facade.within(() -> {
            Receipt receipt = desk.book(order, BigDecimal.ONE);
            audit.failAndRecover();
            return receipt;
        });
        assertThat(desk.book(order, BigDecimal.ONE)).isEqualTo(first);
        assertThat(ledger.rows(order)).isOne();
    }

    @Test
    void stageThatWritesToAnotherDatasource_commits_andStaysChecked() throws Exception {
        try (AgroalDataSource elsewhere = JtaServer.pool(TestDatabase.H2.newUrl(), 2);
                LogBook log = LogBook.open()) {
            assertThat(stage(application, () -> elsewhere.getConnection().close()))
                    .isEqualTo("done");
            assertThat(log.warnings()).isEmpty();

            assertThat(catchThrowable(() -> stage(application, audit::failInSilence)))
                    .hasStackTraceContaining("its SQLException was caught");
            assertThat(stage(application, () -> elsewhere.getConnection().close()))
                    .isEqualTo("done");
        }
    }

    @Test
    void serverThatHidesItsSessions_leavesTheCheckOfStagesToTheDriver() throws Exception {
        String url = TestDatabase.POSTGRESQL.newUrl() + "&options=-c%20track_activities=off";
        try (LogBook log = LogBook.open();
                Application hidden = startOn(url);
                AgroalDataSource elsewhere = JtaServer.pool(TestDatabase.H2.newUrl(), 2)) {
            for (int i = 0; i < 2; i++) {
                assertThat(catchThrowable(() -> stage(hidden, hidden.bean(Audit.class)::failInSilence)))
                        .hasStackTraceContaining("its SQLException was caught");
                assertThat(stage(hidden, () -> {})).isEqualTo("done");
            }

            KeyedCall.Action write = () -> elsewhere.getConnection().close();
            assertThat(catchThrowable(() -> stage(hidden, write))).hasStackTraceContaining("enlist");
            assertThat(stage(hidden, write)).isEqualTo("done");
            assertThat(log.warnings()).anyMatch(warning -> warning.startsWith("IDEMPOTENT-349"));
        }
    }

    @Test
    void wrappingDriver_hidesNoAbort() throws Exception {
        String url = TestDatabase.POSTGRESQL.newUrl().replace("jdbc:", "jdbc:aws-wrapper:")
                + "&wrapperPlugins=&wrapperDialect=pg";
        try (LogBook log = LogBook.open();
                Application wrapped = startOn(url)) {
            assertThat(log.warnings()).noneMatch(warning -> warning.startsWith("IDEMPOTENT-388"));
            KeyedCall<Void> call =
                    wrapped.bean(Idempotency.class).operation("wrapped").build().key(order);

            assertThat(catchThrowable(() -> wrapped.bean(Timer.class).fire(() -> {
                        call.run(() -> {});
                        wrapped.bean(Audit.class).failInSilence();
                    })))
                    .hasStackTraceContaining("its SQLException was caught");
            assertThat(call.runWithStatus(() -> {})).isEqualTo(CallResult.Status.RAN);
        }
    }

    private static Application startOn(String url) {
        return Application.startNode(
                TestDatabase.POSTGRESQL,
                JtaServer.pool(url, 10),
                redis,
                Audit.class,
                Timer.class,
                CallersCommitTest.Stages.class);
    }

    private static String stage(Application node, KeyedCall.Action work) throws Exception {
        return node.bean(CallersCommitTest.Stages.class)
                .start(UUID.randomUUID().toString(), work)
                .toCompletableFuture()
                .join();
    }

    private void assertFailsWithReason(Steps.Step inTheMethod) throws Exception {
        application.bean(Steps.class).on(order, inTheMethod);
        Throwable told = catchThrowable(() -> desk.book(order, BigDecimal.ONE));
        application.bean(Steps.class).clear(order);
        assertNextDeliveryRuns();
        assertThat(told).hasStackTraceContaining("its SQLException was caught");
    }

    private void assertNextDeliveryRuns() throws Exception {
        assertThat(ledger.rows(order)).isZero();
        desk.book(order, BigDecimal.ONE);
        assertThat(ledger.rows(order)).isOne();
    }
}
