// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.batches;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.CallResult;
import io.idempotent.CallResult.Status;
import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.calls.Ledger;
import io.idempotent.testing.Application;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** How {@code runEach} divides its items among transactions. */
class LongBatchesTest {
    private static Application application;

    private final List<Integer> runs = new ArrayList<>();
    private final List<Object> transactions = new ArrayList<>();
    private IdempotentOperation<Void> book;

    @BeforeAll
    static void start() {
        application = Application.start(Map.of("idempotent.datasource", "default"), Ledger.class);
        application.execute(Ledger.table(TestDatabase.H2));
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    @BeforeEach
    void define() {
        book = application
                .bean(Idempotency.class)
                .operation("long-" + UUID.randomUUID())
                .build();
        application.execute("DELETE FROM ledger");
    }

    private static List<Integer> upTo(int size) {
        return IntStream.range(0, size).boxed().toList();
    }

    private List<Status> each(List<Integer> items, IntPredicate fails) throws Exception {
        List<CallResult<Integer>> results =
                book.runEach(items, item -> book.key("item " + item).payload(1), item -> {
                    runs.add(item);
                    transactions.add(application
                            .bean(TransactionSynchronizationRegistry.class)
                            .getTransactionKey());
                    application.bean(Ledger.class).add(item.toString());
                    if (fails.test(item)) {
                        throw new IllegalStateException("staged");
                    }
                });
        assertThat(results).map(CallResult::value).isEqualTo(items);
        return results.stream().map(CallResult::status).toList();
    }

    private static String booked() {
        return application.text("SELECT COALESCE(LISTAGG(order_no, ',') WITHIN GROUP (ORDER BY id), '') FROM ledger");
    }

    @Test
    void oneBadItem_leavesTheOthersTheirSharedTransactions() throws Exception {
        assertThat(each(upTo(50), item -> item == 20)).containsOnlyOnce(Status.FAILED);

        assertThat(Set.copyOf(transactions)).hasSize(4);
        assertThat(runs).hasSize(50 + 21);
    }

    @Test
    void reusedKey_leavesTheOthersTheirSharedTransactions() throws Exception {
        book.key("item 20").payload(2).run(() -> {});

        assertThat(each(upTo(50), item -> false)).containsOnlyOnce(Status.FAILED);

        assertThat(Set.copyOf(transactions)).hasSize(2);
        assertThat(runs).hasSize(49);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 20, 60, 100})
    void goodItemsCommitOnceInTheirOrder_andNoItemRunsThreeTimes(int percentOfBadItems) throws Exception {
        Random random = new Random(percentOfBadItems);
        Set<Integer> bad = upTo(60).stream()
                .filter(any -> random.nextInt(100) < percentOfBadItems)
                .collect(Collectors.toSet());

        List<Status> statuses = each(upTo(60), bad::contains);

        assertThat(statuses)
                .isEqualTo(upTo(60).stream()
                        .map(item -> bad.contains(item) ? Status.FAILED : Status.RAN)
                        .toList());
        assertThat(booked())
                .isEqualTo(upTo(60).stream()
                        .filter(item -> !bad.contains(item))
                        .map(String::valueOf)
                        .collect(Collectors.joining(",")));
        assertThat(runs).allMatch(item -> Collections.frequency(runs, item) <= 2);
    }

    @Test
    void itemThatFailsOnlyAtItsSecondRun_doesNotFailItsNeighbours() throws Exception {
        IntPredicate fails = item -> item == 4 || (item == 1 && Collections.frequency(runs, 1) > 1);

        each(upTo(6), fails);

        assertThat(booked()).isEqualTo("0,2,3,5");
    }

    @Test
    void longList_commitsInPieces_andAKeyOfAnEarlierPieceIsReplayed() throws Exception {
        List<Integer> items = new ArrayList<>(upTo(1002));
        items.add(7);

        assertThat(each(items, item -> false)).containsOnlyOnce(Status.REPLAYED).endsWith(Status.REPLAYED);

        assertThat(Set.copyOf(transactions)).hasSize(2);
        assertThat(runs).isEqualTo(upTo(1002));
    }

    @Test
    void atomicBatchAboveItsLimit_isRejectedBeforeAnItemRuns() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> book.runBatch(upTo(25_001), book::key, runs::add))
                .withMessageContaining("use runEach()");
        assertThat(runs).isEmpty();
    }
}
