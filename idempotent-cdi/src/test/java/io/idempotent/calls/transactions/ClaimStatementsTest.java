// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Synchronization;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;

import com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionSynchronizationRegistryImple;
import io.idempotent.AlreadySucceededException;
import io.idempotent.Durability;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyException;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyedCall.Action;
import io.idempotent.OperationBuilder;
import io.idempotent.Recovery;
import io.idempotent.Refusal;
import io.idempotent.TransactionBoundary;
import io.idempotent.WhenSucceeded;
import io.idempotent.testing.Application;
import io.idempotent.testing.CuttingDriver;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** How many statements claims send to PostgreSQL, and that those which they save were not needed. */
@Tag("slow")
class ClaimStatementsTest {
    private static final AtomicInteger SENT = new AtomicInteger();
    private static final ThreadLocal<Boolean> IS_COUNTED = ThreadLocal.withInitial(() -> false);
    private static Application application;

    private final String order = UUID.randomUUID().toString();
    private final Inbox inbox = application.bean(Inbox.class);
    private final AtomicInteger runs = new AtomicInteger();
    private final UserTransaction transaction = com.arjuna.ats.jta.UserTransaction.userTransaction();

    @ApplicationScoped
    public static class Inbox {
        @Transactional(rollbackOn = Exception.class)
        @Idempotent(
                name = "void",
                key = "#{order}",
                durability = Durability.CLAIMED,
                payload = {})
        public void take(String order, Action work) throws Exception {
            work.run();
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(
                name = "reject",
                key = "#{order}",
                durability = Durability.CLAIMED,
                whenSucceeded = WhenSucceeded.REJECT)
        public String once(String order) {
            return order;
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "result", key = "#{order}", durability = Durability.CLAIMED)
        public String echo(String order) {
            return order;
        }
    }

    @BeforeAll
    static void start() throws Exception {
        application = Application.start(
                TestDatabase.POSTGRESQL,
                JtaServer.cuttingPool(TestDatabase.POSTGRESQL.newUrl(), 10),
                Map.of("idempotent.datasource", "default"),
                Inbox.class);
        // The first claim also asks for the size of the lock table.
        application.bean(Inbox.class).take("first", () -> {});
        CuttingDriver.reword(sql -> {
            SENT.addAndGet(IS_COUNTED.get() ? 1 : 0);
            return sql;
        });
    }

    @AfterAll
    static void stop() {
        CuttingDriver.reword(sql -> sql);
        application.close();
    }

    private static int statements(Action calls) throws Exception {
        SENT.set(0);
        IS_COUNTED.set(true);
        try {
            calls.run();
        } finally {
            IS_COUNTED.remove();
        }
        return SENT.get();
    }

    private OperationBuilder<Void> builder() {
        return application.bean(Idempotency.class).operation(order);
    }

    private static void failInSilence() throws SQLException {
        try (Connection connection = application.bean(DataSource.class).getConnection();
                Statement statement = connection.createStatement()) {
            assertThatThrownBy(() -> statement.execute("SELECT * FROM no_such_table"))
                    .isInstanceOf(SQLException.class);
        }
    }

    @Test
    void claimThatStoresNoResult_isOneStatement() throws Exception {
        assertThat(statements(() -> inbox.take(order, runs::incrementAndGet))).isOne();
        assertThat(statements(() -> inbox.once(order))).isOne();
        assertThat(statements(() -> inbox.echo(order))).isEqualTo(2);

        inbox.take(order, runs::incrementAndGet);
        assertThat(runs).hasValue(1);
        assertThatThrownBy(() -> inbox.once(order)).isInstanceOf(AlreadySucceededException.class);
    }

    @Test
    void batch_isOneStatementAChunk_andOneMoreForItsDuplicates() throws Exception {
        IdempotentOperation<Void> book = builder().build();
        List<Integer> items = IntStream.rangeClosed(1, 501).boxed().toList();

        assertThat(statements(() -> book.runBatch(items.subList(0, 50), book::key, item -> runs.incrementAndGet())))
                .isOne();
        assertThat(statements(() -> book.runBatch(items.subList(0, 100), book::key, item -> runs.incrementAndGet())))
                .isEqualTo(2);
        assertThat(statements(() -> book.runBatch(items, item -> book.key("other", item), item -> {})))
                .isEqualTo(2);
        assertThat(runs).hasValue(100);
        assertThat(statements(() -> book.runEach(items.subList(100, 150), book::key, item -> {})))
                .isOne();
    }

    @Test
    void errorThatIsCaught_inTheMethodOrAfterIt_failsTheCommit() throws Exception {
        IdempotentOperation<Void> book = builder().build();

        assertThatThrownBy(() -> inbox.take(order, ClaimStatementsTest::failInSilence))
                .hasStackTraceContaining("its SQLException was caught");
        assertThatThrownBy(() -> book.runBatch(List.of(1, 2), book::key, item -> failInSilence()))
                .hasStackTraceContaining("its SQLException was caught");
        transaction.begin();
        inbox.take(order, () -> {});
        failInSilence();
        assertThatThrownBy(transaction::commit).hasStackTraceContaining("its SQLException was caught");

        inbox.take(order, runs::incrementAndGet);
        assertThat(runs).hasValue(1);
    }

    /** As a flush does that a later item of the batch has asked for. */
    @Test
    void errorThatIsCaught_beforeTheCommitOfABatch_failsIt() {
        IdempotentOperation<Void> book = builder().build();
        Synchronization flush = new Synchronization() {
            @Override
            public void beforeCompletion() {
                assertThatNoException().isThrownBy(ClaimStatementsTest::failInSilence);
            }

            @Override
            public void afterCompletion(int status) {}
        };

        assertThatThrownBy(() -> book.runBatch(List.of(1, 2), book::key, item -> {
                    if (item == 2) {
                        new TransactionSynchronizationRegistryImple().registerInterposedSynchronization(flush);
                    }
                }))
                .hasStackTraceContaining("its SQLException was caught");
    }

    @Test
    void methodThatOutlastsTheMargin_isRetainedFromItsEnd() throws Exception {
        IdempotentOperation<Void> book = builder()
                .durability(Durability.CLAIMED)
                .lease(Duration.ofSeconds(1))
                .retention(Duration.ofSeconds(10))
                .build();
        String endOfMethod =
                "SELECT CAST(FLOOR(date_part('epoch', clock_timestamp()) * 1000) AS BIGINT) FROM pg_sleep(0.2)";

        transaction.begin();
        long[] end = new long[1];
        book.key(order).run(() -> end[0] = application.number(endOfMethod));
        long expiry =
                application.number("SELECT expires_at FROM idempotency_reservation WHERE operation = '" + order + "'");
        transaction.commit();

        assertThat(expiry).isGreaterThanOrEqualTo(end[0] + 10_000);
    }

    @Test
    void voidMethodThatCommitsHalfway_isNotReplayedAsASuccess() throws Exception {
        IdempotentOperation<Void> book = builder()
                .transaction(TransactionBoundary.CALLERS)
                .recovery(Recovery.RETRY)
                .build();
        transaction.begin();
        assertThatThrownBy(() -> book.key(order).run(() -> {
                    transaction.commit();
                    throw new IllegalStateException("halfway");
                }))
                .hasMessage("halfway");

        assertThatThrownBy(() -> book.key(order).run(runs::incrementAndGet))
                .isInstanceOfSatisfying(
                        IdempotencyException.class,
                        rejection -> assertThat(rejection.refusal()).isEqualTo(Refusal.ANSWER_GONE));
    }
}
