// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.batches;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;

import io.idempotent.CallResult;
import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.WhenSucceeded;
import io.idempotent.testing.Application;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** How {@code runEach} goes on if a piece has more keys than the node's share of PostgreSQL's lock table can take. */
@Tag("slow")
class LockBudgetBatchTest {
    private static final int ITEMS = 2000;

    private final TransactionManager transactions = com.arjuna.ats.jta.TransactionManager.transactionManager();
    private final List<Transaction> others = new ArrayList<>();

    /** Without locks, the claims of the first piece are rejected. With them, a lock in one of its items is. */
    @ParameterizedTest
    @CsvSource({"false, 300, 8, 0", "true, 1200, 4, 250"})
    void piece_isHalvedUntilItFits_andKeepsThatSize(boolean takesLock, int room, int commits, int mostRepeated)
            throws Exception {
        try (Application application =
                Application.start(TestDatabase.POSTGRESQL, Map.of("idempotent.datasource", "default"))) {
            application.execute("CREATE TABLE imported (item INTEGER, writer BIGINT DEFAULT txid_current())");
            Idempotency idempotency = application.bean(Idempotency.class);
            IdempotentOperation<Void> line = idempotency.operation("line").build();
            IdempotentOperation<Void> lock = idempotency
                    .operation("lock")
                    .whenSucceeded(WhenSucceeded.RUN_AGAIN)
                    .build();
            AtomicInteger callbacks = new AtomicInteger();
            List<CallResult<Integer>> results;
            try {
                fillLockTable(application, room);
                results = line.runEach(numbers(ITEMS), line::key, item -> {
                    callbacks.incrementAndGet();
                    if (takesLock) {
                        lock.key(item).run(() -> {});
                    }
                    application.execute("INSERT INTO imported (item) VALUES (" + item + ")");
                });
            } finally {
                for (Transaction other : others) {
                    transactions.resume(other);
                    transactions.rollback();
                }
            }

            assertThat(results).hasSize(ITEMS).allMatch(result -> result.status() == CallResult.Status.RAN);
            assertThat(application.number("SELECT COUNT(*) FROM imported")).isEqualTo(ITEMS);
            assertThat(application.number("SELECT COUNT(DISTINCT item) FROM imported"))
                    .isEqualTo(ITEMS);
            assertThat(application.number("SELECT COUNT(DISTINCT writer) FROM imported"))
                    .isEqualTo(commits);
            assertThat(callbacks).hasValueBetween(ITEMS, ITEMS + mostRepeated);
        }
    }

    /** Leaves two transactions open, which hold the node's share except for the given number of keys. */
    private void fillLockTable(Application application, int room) throws Exception {
        long share = application.number("SELECT current_setting('max_locks_per_transaction')::int"
                + " * current_setting('max_connections')::int * 2 / 5");
        for (String name : List.of("first", "second")) {
            IdempotentOperation<Void> other =
                    application.bean(Idempotency.class).operation(name).build();
            transactions.begin();
            try {
                other.runBatch(numbers((int) (share - room) / 2), other::key, item -> {});
            } finally {
                others.add(transactions.suspend());
            }
        }
    }

    private static List<Integer> numbers(int count) {
        return IntStream.range(0, count).boxed().toList();
    }
}
