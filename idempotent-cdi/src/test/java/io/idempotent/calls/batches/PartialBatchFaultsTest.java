// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.batches;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import io.idempotent.CallResult;
import io.idempotent.CallResult.Status;
import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyedCall.Action;
import io.idempotent.StoreUnavailableException;
import io.idempotent.TransactionLostException;
import io.idempotent.WhenSucceeded;
import io.idempotent.testing.Application;
import io.idempotent.testing.CommitCuts;
import io.idempotent.testing.CuttingDriver;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What only the database knows of a partial batch: a constraint at the commit, a caught error, a lost reply and an outage. */
@Tag("slow")
class PartialBatchFaultsTest {
    private static Application application;

    private final IdempotentOperation<Void> book = application
            .bean(Idempotency.class)
            .operation(UUID.randomUUID().toString())
            .optionalKey()
            .build();

    @BeforeAll
    static void start() {
        application = Application.start(
                TestDatabase.POSTGRESQL,
                JtaServer.cuttingPool(TestDatabase.POSTGRESQL.newUrl(), 10),
                Map.of("idempotent.datasource", "default"));
        application.execute("CREATE TABLE booking(item INT, seat INT UNIQUE DEFERRABLE INITIALLY DEFERRED)");
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    @AfterEach
    void clear() {
        CuttingDriver.cutNothing();
        CuttingDriver.reword(sql -> sql);
        application.execute("DELETE FROM booking");
    }

    private List<Status> withFaultInLast(boolean hasKeys, Action fault) throws Exception {
        List<CallResult<Integer>> results =
                book.runEach(List.of(1, 2), item -> book.key(hasKeys ? item : null), item -> {
                    application.execute("INSERT INTO booking(item) VALUES (" + item + ")");
                    if (item == 2) {
                        fault.run();
                    }
                });
        return results.stream().map(CallResult::status).toList();
    }

    private static long rows() {
        return application.number("SELECT COUNT(*) FROM booking");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deferredConstraint_failsItsItem(boolean hasKeys) throws Exception {
        assertThat(withFaultInLast(hasKeys, () -> application.execute("INSERT INTO booking(seat) VALUES (7), (7)")))
                .containsExactly(Status.RAN, Status.FAILED);
        assertThat(rows()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void caughtSqlError_failsItsItem(boolean hasKeys) throws Exception {
        Action caught = () -> assertThatThrownBy(() -> application.execute("DELETE FROM nowhere"))
                .hasStackTraceContaining("nowhere");

        assertThat(withFaultInLast(hasKeys, caught)).containsExactly(Status.RAN, Status.FAILED);
        assertThat(rows()).isOne();
    }

    @Test
    void caughtSqlErrorBesideALock_failsItsItem() throws Exception {
        IdempotentOperation<Void> lock = application
                .bean(Idempotency.class)
                .operation("lock")
                .whenSucceeded(WhenSucceeded.RUN_AGAIN)
                .build();
        Action caught = () -> assertThatThrownBy(() -> application.execute("DELETE FROM nowhere"))
                .hasStackTraceContaining("nowhere");
        Action beforeLock = () -> {
            caught.run();
            lock.key("tea").run(() -> {});
        };

        assertThat(withFaultInLast(false, beforeLock)).containsExactly(Status.RAN, Status.FAILED);
        assertThat(withFaultInLast(false, () -> lock.key("tea").run(caught)))
                .containsExactly(Status.RAN, Status.FAILED);
    }

    @ParameterizedTest
    @CsvSource({"true, APPLIED, 2", "false, APPLIED, 2", "true, NOT_APPLIED, 0", "false, NOT_APPLIED, 0"})
    void commitWithoutAReply_endsTheBatch(boolean hasKeys, CommitCuts.Cut cut, long committed) {
        assertThatThrownBy(() -> withFaultInLast(hasKeys, () -> CuttingDriver.cutNextCommit(cut)))
                .isInstanceOf(TransactionLostException.class)
                .hasMessageContaining("may have succeeded");
        assertThat(rows()).isEqualTo(committed);
    }

    /** The first run is the one of all items together. */
    @ParameterizedTest
    @CsvSource({"true, 1", "true, 2", "false, 2"})
    void outageWhoseCauseIsHidden_endsTheBatch(boolean hasKeys, int duringRun) {
        AtomicInteger runs = new AtomicInteger();
        Action outage = () -> {
            if (runs.incrementAndGet() == duringRun) {
                CuttingDriver.reword(sql -> {
                    throw new IllegalStateException("down");
                });
            }
            throw new Exception("could not book");
        };

        assertThatThrownBy(() -> withFaultInLast(hasKeys, outage)).isInstanceOf(StoreUnavailableException.class);
    }
}
