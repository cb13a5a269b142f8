// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.programmatic;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.util.TypeLiteral;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;

import cookbook.Ledger;
import cookbook.OutOfStockException;
import cookbook.Stock;
import cookbook.programmatic.DepositAccounts.Receipt;
import io.idempotent.BatchItemException;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyException;
import io.idempotent.KeyReusedException;
import io.idempotent.Refusal;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.Deliveries;
import io.idempotent.testkit.TestRecords;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The outcomes that docs/reference/programmatic.md describes, in its order. */
@IdempotentTest
class ProgrammaticTest {
    private static final Deposit FIRST = new Deposit("north", "T-1", 500);
    private static final Deposit SECOND = new Deposit("north", "T-2", 700);
    private static final Deposit INVALID = new Deposit("north", "T-3", -1);

    @Inject
    DepositDesk desk;

    @Inject
    DepositImport imports;

    @Inject
    NamedTasks tasks;

    @Inject
    Ledger ledger;

    @Inject
    Idempotency idempotency;

    @Inject
    UserTransaction caller;

    private final RecordingBroker broker = new RecordingBroker();

    private static final class RecordingBroker implements DepositImport.Broker {
        final List<String> replies = new ArrayList<>();

        @Override
        public void acknowledge(Deposit deposit) {
            replies.add("acknowledge " + deposit.id());
        }

        @Override
        public void deliverAgain(Deposit deposit) {
            replies.add("again " + deposit.id());
        }

        @Override
        public void deadLetter(Deposit deposit, Exception failure) {
            replies.add("dead " + deposit.id() + ": " + failure.getMessage());
        }
    }

    /** Runs a task to its end on another thread, while the calling thread keeps its keys and its transaction. */
    private static <T> T onAnotherThread(Callable<T> task) {
        FutureTask<T> result = new FutureTask<>(task);
        new Thread(result).start();
        return assertDoesNotThrow(() -> result.get(1, TimeUnit.MINUTES));
    }

    @Test
    void duplicate_getsTheFirstReceipt_andAnotherDepositRuns() throws Exception {
        Receipt first = Deliveries.assertOnce(() -> desk.book(FIRST), () -> ledger.rows("deposit T-1"));

        assertEquals(first, desk.book(FIRST));
        assertNotEquals(first, desk.book(new Deposit("south", "T-1", 500)));
        assertThrows(KeyReusedException.class, () -> desk.book(new Deposit("north", "T-1", 900)));
        assertEquals(2, ledger.rows("deposit T-1"));
    }

    @Test
    void exception_reachesTheCaller_rollsBack_andReleasesTheKey() throws Exception {
        assertThrows(IllegalArgumentException.class, () -> desk.book(INVALID));
        assertEquals(0, ledger.rows("deposit T-3"));

        desk.book(new Deposit("north", "T-3", 100));
        assertEquals(1, ledger.rows("deposit T-3"));
    }

    @Test
    void lambda_joinsTheCallersTransaction() throws Exception {
        caller.begin();
        desk.book(FIRST);
        caller.rollback();
        assertEquals(0, ledger.rows("deposit T-1"));

        desk.book(FIRST);
        assertEquals(1, ledger.rows("deposit T-1"));
    }

    @Test
    void sameNameWithOtherOptions_isRejected() throws Exception {
        desk.book(FIRST);

        var other = idempotency.operation("book-deposit", Receipt.class).retention(Duration.ofDays(1));
        assertEquals(
                Refusal.INVALID_OPERATION,
                assertThrows(IdempotencyException.class, other::build).refusal());
    }

    @Test
    void genericResult_isReplayedWithItsType() throws Exception {
        var listing = idempotency
                .operation("list-deposits", new TypeLiteral<List<Deposit>>() {})
                .build();
        listing.key("north").call(() -> List.of(FIRST));

        assertEquals(List.of(FIRST), listing.key("north").call(List::of));
    }

    @Test
    void status_tellsARunFromAReplay() throws Exception {
        String first = desk.bookAndDescribe(FIRST);
        UUID number = desk.book(FIRST).number();

        assertEquals("Booked as " + number, first);
        assertEquals("Already booked as " + number, desk.bookAndDescribe(FIRST));
    }

    @Test
    void lock_skipsOnlyTheSameName_andOnlyWhileItRuns() throws Exception {
        assertTrue(tasks.runAlone("export", () -> {
            assertFalse(onAnotherThread(() -> tasks.runAlone("export", () -> ledger.add("export"))));
            assertTrue(onAnotherThread(() -> tasks.runAlone("cleanup", () -> ledger.add("cleanup"))));
        }));
        assertEquals(0, ledger.rows("export"));

        assertTrue(tasks.runAlone("export", () -> ledger.add("export")));
        assertEquals(1, ledger.rows("export"));
    }

    @Test
    void period_isSeparateForEachTask() throws Exception {
        Duration hour = Duration.ofHours(1);
        Duration day = Duration.ofDays(1);
        assertTrue(tasks.runOncePer(hour, "export", () -> ledger.add("export")));
        assertTrue(tasks.runOncePer(day, "cleanup", () -> ledger.add("cleanup")));
        assertFalse(tasks.runOncePer(hour, "export", () -> ledger.add("export")));

        TestRecords.letPass(hour);

        assertTrue(tasks.runOncePer(hour, "export", () -> ledger.add("export")));
        assertFalse(tasks.runOncePer(day, "cleanup", () -> ledger.add("cleanup")));
        assertEquals(2, ledger.rows("export"));
    }

    @Test
    void runEach_commitsTheGoodItemsOnce() throws Exception {
        imports.importEach(List.of(FIRST, INVALID), broker);
        imports.importEach(List.of(FIRST, SECOND), broker);

        assertEquals(
                List.of(
                        "acknowledge T-1",
                        "dead T-3: The amount must be positive",
                        "acknowledge T-1",
                        "acknowledge T-2"),
                broker.replies);
        assertEquals(1, ledger.rows("deposit T-1"));
        assertEquals(1, ledger.rows("deposit T-2"));
        assertEquals(0, ledger.rows("deposit T-3"));
    }

    @Test
    void runEach_doesNotAcknowledgeAnItemThatRunsElsewhere() throws Exception {
        caller.begin();
        imports.importAll(List.of(FIRST));
        List<String> replies = onAnotherThread(() -> {
            imports.importEach(List.of(FIRST, SECOND), broker);
            return broker.replies;
        });
        caller.rollback();

        assertEquals(List.of("again T-1", "acknowledge T-2"), replies);
        assertEquals(0, ledger.rows("deposit T-1"));
    }

    @Test
    void runBatch_commitsAllOrNothing() throws Exception {
        var failure = assertThrows(IllegalArgumentException.class, () -> imports.importAll(List.of(FIRST, INVALID)));
        assertEquals(
                1,
                assertInstanceOf(BatchItemException.class, failure.getSuppressed()[0])
                        .index());
        assertEquals(0, ledger.rows("deposit T-1"));

        assertEquals(List.of(FIRST), imports.importAll(List.of(FIRST)));
        assertEquals(List.of(SECOND), imports.importAll(List.of(FIRST, SECOND)));
        assertEquals(1, ledger.rows("deposit T-1"));
    }

    @Test
    void documentNumber_isReplayed_andARollbackLeavesAGap(DeliveryNotes notes, Stock stock) throws Exception {
        assertEquals("DN-1", notes.issue("SO-7"));
        assertEquals("DN-1", notes.issue("SO-7"));

        stock.setEmpty(true);
        assertThrows(OutOfStockException.class, () -> notes.issue("SO-8"));
        stock.setEmpty(false);

        assertEquals("DN-3", notes.issue("SO-8"));
        assertEquals(0, ledger.rows("DN-2"));
    }

    @Test
    void optionalKey_deduplicatesOnlyCallsWithAKey(MeterReadings readings) throws Exception {
        readings.store("R-1", "with id");
        readings.store("R-1", "with id");
        readings.store(null, "without id");
        readings.store(null, "without id");

        assertEquals(1, ledger.rows("with id"));
        assertEquals(2, ledger.rows("without id"));
    }
}
