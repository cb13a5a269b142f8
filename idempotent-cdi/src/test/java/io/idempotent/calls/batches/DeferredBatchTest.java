// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.batches;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.idempotent.CallResult;
import io.idempotent.CallResult.Status;
import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.TransactionLostException;
import io.idempotent.calls.Ledger;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.idempotent.calls.batches.BatchScript.ITEMS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/** Batches that are completed after their last item. */
@Tag("slow")
@Tag("mariadb")
@OnDatabases(TestDatabase.MARIADB)
class DeferredBatchTest extends CallResultsContract {
    @Parameter
    TestDatabase database;

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void start() {
        application = Application.start(
                database,
                settings(
                        Map.of("idempotent.datasource", "default", "idempotent.sql.deferred-batch-completion", "true")),
                BEANS);
        application.execute(Ledger.table(database));
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void stop() {
        application.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"B DB B BD B", "B BE B B B"})
    void ddlOrACaughtErrorAlone_commits(String script) throws Exception {
        BatchScript work = new BatchScript(application, script);

        assertThat(book.runBatch(ITEMS, book::key, work)).isEqualTo(ITEMS);
        assertThat(book.runBatch(ITEMS, book::key, work)).isEmpty();
        assertThat(work.bookings()).isEqualTo("11111");
    }

    @ParameterizedTest
    @CsvSource({
        "B B BR B B,   0, 11111, 591",
        "B B DBF B B,  2, 11111, 590",
        "B DB B F B,   3, 10011, 590",
        "DB B B BR B,  5, 00000, 591",
        "B DB B BR B,  5, 10000, 590",
        "B DBR B B B,  5, 10000, 590",
        "B DB BR DB B, 5, 10000, 590"
    })
    void failedBatch_leavesItemsThatDdlMayHaveCommittedToAnOperator(
            String script, int held, String bookings, String warning) throws Exception {
        BatchScript retry = new BatchScript(application, "B B B B B");
        List<Status> expected = ITEMS.stream()
                .map(item -> item < held ? Status.IN_PROGRESS : Status.REPLAYED)
                .toList();
        try (LogBook log = LogBook.open()) {
            assertThatThrownBy(() -> book.runBatch(ITEMS, book::key, new BatchScript(application, script)))
                    .isInstanceOf(script.contains("F") ? IllegalStateException.class : TransactionLostException.class);

            Eventually.holds(
                    Duration.ofMinutes(1),
                    () -> log.warnings().stream().anyMatch(line -> line.startsWith("IDEMPOTENT-" + warning))
                            && assertDoesNotThrow(() -> book.runEach(ITEMS, book::key, retry)).stream()
                                    .map(CallResult::status)
                                    .toList()
                                    .equals(expected));
        }
        assertThat(retry.bookings()).isEqualTo(bookings);
    }

    @Test
    void itemsThatWaitForAnOperator_areListedAsInDoubt_andCanBeResolved() throws Exception {
        IdempotencyRecords records = application.bean(IdempotencyRecords.class);
        List<String> earlier =
                records.failed(100).stream().map(IdempotencyRecord::id).toList();
        assertThatThrownBy(() -> book.runBatch(ITEMS, book::key, new BatchScript(application, "DB B B B F")))
                .isInstanceOf(IllegalStateException.class);
        Supplier<List<IdempotencyRecord>> waiting = () -> records.failed(100).stream()
                .filter(record -> !earlier.contains(record.id()))
                .toList();
        Eventually.holds(Duration.ofMinutes(1), () -> waiting.get().size() == 4);

        List<IdempotencyRecord> items = ITEMS.stream()
                .limit(4)
                .map(item -> records.find(waiting.get().get(0).operation(), Optional.empty(), Optional.empty(), item)
                        .orElseThrow())
                .toList();
        assertThat(items)
                .containsExactlyInAnyOrderElementsOf(waiting.get())
                .allMatch(item -> item.state() == IdempotencyRecord.State.IN_DOUBT);
        assertThat(records.erase(items.get(3).id(), "ann", "on request")).isTrue();
        assertThat(records.happenedWithJson(items.get(0).id(), "null", "ann", "booked"))
                .isTrue();
        assertThat(records.free(items.get(0).id(), "bob", "too late")).isFalse();
        assertThat(records.free(items.get(1).id(), "ann", "not booked")).isTrue();
        assertThat(records.runAgain(items.get(2).id(), "ann", "not booked")).isTrue();
        assertThat(waiting.get())
                .singleElement()
                .satisfies(erased -> assertThat(records.free(erased.id(), "ann", "not booked"))
                        .isTrue());

        assertThat(book.runBatch(ITEMS, book::key, new BatchScript(application, "B B B B B")))
                .containsExactly(1, 2, 3, 4);
    }

    @Test
    void realDeadlockAfterDdl_failsTheBatch() {
        application.execute("INSERT INTO ledger(id) VALUES (-2), (-3)");

        assertThatThrownBy(() -> batch(at("b", item -> catchDeadlockAfterDdl()), "a", "b", "c"))
                .hasMessageContaining("has caught a deadlock");
    }

    @Test
    void batchWithinAnItem_isCompletedToo() throws Exception {
        batch(at("b", item -> batch("a", "x", "y", "z")), "a", "b", "c");

        assertThat(batch("a", "b", "c", "x", "y", "z")).isEmpty();
        assertThat(rows()).isEqualTo(6);
    }

    @Test
    void retention_countsFromTheCompletion() throws Exception {
        batch(at("c", item -> application.execute("UPDATE idempotency_reservation SET expires_at = 0")), "a", "b", "c");

        assertThat(batch("a", "b", "c")).isEmpty();
    }

    /** InnoDB rolls back the transaction that has written less. */
    private void catchDeadlockAfterDdl() throws Exception {
        application.execute("CREATE TABLE IF NOT EXISTS staging(line INT)");
        application.execute("DELETE FROM ledger WHERE id = -2");
        CountDownLatch hasLock = new CountDownLatch(1);
        FutureTask<Boolean> rival = new FutureTask<>(() -> {
            transaction().begin();
            application.execute("INSERT INTO staging VALUES (0)" + ", (0)".repeat(100));
            application.execute("DELETE FROM ledger WHERE id = -3");
            hasLock.countDown();
            application.execute("DELETE FROM ledger WHERE id = -2");
            transaction().rollback();
            return true;
        });
        new Thread(rival).start();
        assertThat(hasLock.await(1, TimeUnit.MINUTES)).isTrue();
        assertThatThrownBy(() -> application.execute("DELETE FROM ledger WHERE id = -3"))
                .hasStackTraceContaining("Deadlock found");
        rival.get();
    }
}
