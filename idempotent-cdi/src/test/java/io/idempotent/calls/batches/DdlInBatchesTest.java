// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.batches;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import io.idempotent.CallResult.Status;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyException;
import io.idempotent.IdempotentOperation;
import io.idempotent.OperationBuilder;
import io.idempotent.TransactionLostException;
import io.idempotent.WhenSucceeded;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.jobs.CallsThatSkipTest.Timer;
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
import org.junit.jupiter.params.provider.ValueSource;

import static io.idempotent.calls.batches.BatchScript.ITEMS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/** DDL in an item commits the claims of its whole batch, which then no longer show a rollback. */
@OnDatabases({TestDatabase.H2, TestDatabase.MARIADB, TestDatabase.HSQLDB})
@Tag("slow")
class DdlInBatchesTest {
    private static Application application;

    @Parameter
    TestDatabase database;

    private final OperationBuilder<Void> builder =
            application.bean(Idempotency.class).operation(UUID.randomUUID().toString());

    @BeforeParameterizedClassInvocation
    static void start(TestDatabase database) {
        // The manual prescribes this setting for items that run DDL.
        application = Application.start(
                database,
                Map.of("idempotent.datasource", "default", "idempotent.sql.deferred-batch-completion", "false"),
                Timer.class,
                Ledger.class);
        application.execute(Ledger.table(database));
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        application.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DB B B BR B",
                "B DB B BR B",
                "B DB BR B B",
                "B B B DB BR",
                "B DB BR DB B",
                "B DB BR DB F",
                "B BR B DB B",
                "B SB B UB B"
            })
    void caughtRollback_failsTheBatch_whoseRetryBooksEachItemOnce(String script) throws Exception {
        IdempotentOperation<Void> book = builder.build();
        BatchScript work = staged(script);

        assertThatThrownBy(() -> book.runBatch(ITEMS, book::key, work)).isInstanceOf(RuntimeException.class);
        Eventually.holds(
                Duration.ofMinutes(1),
                () ->
                        assertDoesNotThrow(
                                        () -> book.runEach(ITEMS, book::key, new BatchScript(application, "B B B B B")))
                                .stream()
                                .allMatch(result -> result.status() == Status.REPLAYED));

        assertThat(work.bookings()).isEqualTo("11111");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itemsThatLeaveNoRecord_areCheckedToo(boolean haveKeys) throws Exception {
        IdempotentOperation<Void> book =
                builder.optionalKey().whenSucceeded(WhenSucceeded.RUN_AGAIN).build();

        assertThatThrownBy(() -> book.runBatch(ITEMS, item -> book.key(haveKeys ? item : ""), staged("B DB B BR B")))
                .isInstanceOf(TransactionLostException.class);
    }

    @Test
    void singleCallsInOneTransaction_areCheckedToo() {
        IdempotentOperation<Void> book = builder.build();
        BatchScript work = staged("B DB B B B");

        assertThatThrownBy(() -> application.bean(Timer.class).fire(() -> {
                    book.key(0).run(() -> work.run(0));
                    book.key(1).run(() -> work.run(1));
                    application.execute("ROLLBACK");
                    book.key(2).run(() -> work.run(2));
                }))
                .hasStackTraceContaining("rolled the call back");
    }

    @Test
    void job_isNotSkippedForAReleasedClaimInItsSnapshot() throws Exception {
        IdempotentOperation<Void> job = builder.period(Duration.ofHours(1)).build();
        Timer timer = application.bean(Timer.class);
        BatchScript work = staged("D B B B B");
        CountDownLatch claimCommitted = new CountDownLatch(1);
        CountDownLatch snapshotTaken = new CountDownLatch(1);
        FutureTask<Throwable> failing = new FutureTask<>(() ->
                catchThrowable(() -> timer.fire(() -> job.key(0).run(() -> {
                    work.run(0);
                    claimCommitted.countDown();
                    snapshotTaken.await();
                    throw new IllegalStateException("staged");
                }))));
        new Thread(failing).start();
        assertThat(claimCommitted.await(1, TimeUnit.MINUTES)).isTrue();

        Throwable rejection = catchThrowable(() -> timer.fire(() -> {
            assertThat(work.bookings()).isEqualTo("00000");
            snapshotTaken.countDown();
            assertThat(failing.get()).hasMessage("staged");
            job.key(0).run(() -> work.run(1));
        }));
        if (rejection != null) {
            assertThat(rejection).isInstanceOf(IdempotencyException.class);
            timer.fire(() -> job.key(0).run(() -> work.run(1)));
        }

        assertThat(work.bookings()).isEqualTo("01000");
    }

    @Test
    void ddlAndAnotherCaughtError_commit() throws Exception {
        IdempotentOperation<Void> book = builder.optionalKey().build();
        BatchScript work = staged("B DB BE BD B");

        try (LogBook log = LogBook.open()) {
            book.runBatch(ITEMS, item -> book.key("plain " + item), item -> {});
            assertThat(log.warnings()).noneMatch(line -> line.startsWith("IDEMPOTENT-592"));

            book.runBatch(ITEMS, item -> book.key(item % 2 == 0 ? item : ""), work);
            assertThat(log.warnings())
                    .filteredOn(line -> line.startsWith("IDEMPOTENT-592"))
                    .hasSize(database == TestDatabase.MARIADB ? 1 : 0);
        }
        assertThat(work.bookings()).isEqualTo("11111");
    }

    private static BatchScript staged(String script) {
        application.execute("DELETE FROM ledger");
        return new BatchScript(application, script);
    }
}
