// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.batches;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.CallResult;
import io.idempotent.CallResult.Status;
import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.TransactionLostException;
import io.idempotent.calls.Ledger;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

import static jakarta.transaction.Status.STATUS_ACTIVE;
import static org.assertj.core.api.Assertions.assertThat;

/** What {@code runEach} does if its transaction runs out of time, or its keys are held elsewhere. */
@Tag("slow")
@Tag("mariadb")
@OnDatabases(TestDatabase.MARIADB)
class SlowPollTest {
    private static Application application;

    @Parameter
    TestDatabase database;

    private final String order = UUID.randomUUID().toString();
    private final Ledger ledger = application.bean(Ledger.class);
    private final IdempotentOperation<Void> book =
            application.bean(Idempotency.class).operation(order).build();
    private final TransactionManager manager = com.arjuna.ats.jta.TransactionManager.transactionManager();

    @BeforeParameterizedClassInvocation
    static void start(TestDatabase database) {
        application = Application.start(database, Map.of("idempotent.datasource", "default"), Ledger.class);
        application.execute(Ledger.table(database));
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        application.close();
    }

    @AfterEach
    void restoreTimeout() throws Exception {
        manager.setTransactionTimeout(0);
    }

    @Test
    void pollThatIsLongerThanTheTimeout_booksEachItemOnce() throws Exception {
        manager.setTransactionTimeout(4);
        List<String> poll = List.of(order + "a", order + "b", order + "c");

        List<CallResult<String>> results = book.runEach(poll, book::key, item -> {
            application.text("SELECT SLEEP(1.4)");
            ledger.add(item);
        });

        assertThat(results).map(CallResult::status).containsOnly(Status.RAN);
        for (String item : poll) {
            assertThat(ledger.rows(item)).isOne();
        }
    }

    @Test
    void itemThatTheTimeoutInterrupts_isNotRepeated() throws Exception {
        manager.setTransactionTimeout(3);
        List<String> runs = new ArrayList<>();
        try (LogBook log = LogBook.open()) {
            List<CallResult<String>> results = book.runEach(List.of("stalls", "b", "stalls"), book::key, item -> {
                runs.add(item);
                if (item.equals("stalls")) {
                    TransactionSynchronizationRegistry registry =
                            application.bean(TransactionSynchronizationRegistry.class);
                    Eventually.holds(Duration.ofMinutes(1), () -> registry.getTransactionStatus() != STATUS_ACTIVE);
                }
            });

            assertThat(results).map(CallResult::status).containsExactly(Status.FAILED, Status.RAN, Status.FAILED);
            assertThat(results.get(0).failure()).containsInstanceOf(TransactionLostException.class);
            assertThat(runs).containsExactly("stalls", "b");
            assertThat(log.warnings()).anyMatch(warning -> warning.startsWith("IDEMPOTENT-470"));
        }
    }

    @Test
    void itemsThatAnotherNodeHolds_areNotWaitedForOneByOne() throws Exception {
        List<Integer> poll = IntStream.range(0, 10).boxed().toList();
        book.key(8).run(() -> {});
        try (OtherThread node = new OtherThread()) {
            node.runs(manager::begin);
            try {
                node.runs(() -> book.runBatch(poll.subList(0, 8), book::key, item -> {}));
                long before = lockWaits();

                List<Status> statuses = book.runEach(poll, book::key, item -> {}).stream()
                        .map(CallResult::status)
                        .toList();

                assertThat(statuses.subList(0, 8)).containsOnly(Status.IN_PROGRESS);
                assertThat(statuses).endsWith(Status.REPLAYED, Status.RAN);
                assertThat(lockWaits() - before).isLessThanOrEqualTo(1);
            } finally {
                node.runs(manager::rollback);
            }
        }
    }

    private long lockWaits() {
        String schema = database.isMySql() ? "performance_schema" : "information_schema";
        return application.number("SELECT variable_value FROM " + schema
                + ".global_status WHERE variable_name = 'Innodb_row_lock_waits'");
    }
}
