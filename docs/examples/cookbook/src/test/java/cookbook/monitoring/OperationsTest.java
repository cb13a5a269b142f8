// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.monitoring;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.inject.Inject;

import cookbook.Ledger;
import io.idempotent.IdempotencyException;
import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.OperationInProgressException;
import io.idempotent.Refusal;
import io.idempotent.junit.IdempotentTest;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The outcomes that docs/operations/monitoring.md and runbooks.md describe. */
@IdempotentTest(settings = "idempotent.records.show-keys=true", exclude = Ledger.class)
class OperationsTest {
    private static final String ANN = "ann@example.com";
    private static final String BOB = "bob@example.com";

    @Inject
    Vouchers vouchers;

    @Inject
    VoucherSupport support;

    @Inject
    StockReport report;

    @Inject
    StatusPage status;

    @Inject
    PausingLedger ledger;

    @Inject
    IdempotencyRecords records;

    /** Holds one call after its write, until the test lets it go on. */
    @Alternative
    @ApplicationScoped
    static class PausingLedger extends Ledger {
        private final AtomicBoolean pausesNext = new AtomicBoolean();
        private final CompletableFuture<Void> paused = new CompletableFuture<>();
        private final CompletableFuture<Void> resumed = new CompletableFuture<>();

        @Override
        public void add(String entry) {
            super.add(entry);
            if (pausesNext.getAndSet(false)) {
                paused.complete(null);
                resumed.orTimeout(1, TimeUnit.MINUTES).join();
            }
        }

        Future<Void> startAndPause(Runnable call) throws Exception {
            pausesNext.set(true);
            FutureTask<Void> running = new FutureTask<>(call, null);
            new Thread(running).start();
            paused.get(1, TimeUnit.MINUTES);
            return running;
        }

        void resume() {
            resumed.complete(null);
        }
    }

    @Test
    void observer_logsOnlySkippedRuns() throws Exception {
        List<String> lines = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger(SkippedReports.class.getName());
        log.setFilter(line -> lines.add(line.getMessage()));
        try {
            Future<Void> first = ledger.startAndPause(report::write);
            report.write();
            ledger.resume();
            first.get();
            report.write();
        } finally {
            log.setFilter(null);
        }

        assertEquals(
                List.of("This node skips the stock report: IN_PROGRESS", "This node skips the stock report: REPLAYED"),
                lines);
        assertEquals(1, ledger.rows("stock report"));
    }

    @Test
    void statusPage_listsACallOnlyWhileItRuns() throws Exception {
        Future<Void> running = ledger.startAndPause(() -> vouchers.issue(ANN));
        assertEquals(List.of("welcome-voucher"), status.runningOperations());

        ledger.resume();
        running.get();
        assertEquals(List.of(), status.runningOperations());
        assertTrue(status.isDatabaseUp());
    }

    @Test
    void find_returnsOnlyTheRecordOfThatKey() {
        vouchers.issue(ANN);

        assertEquals(
                IdempotencyRecord.State.SUCCEEDED,
                support.find(ANN).orElseThrow().state());
        assertEquals(Optional.empty(), support.find(BOB));
    }

    @Test
    void runAgain_letsOnlyThatKeyRunOnceMore() throws Exception {
        String ofAnn = vouchers.issue(ANN);
        String ofBob = vouchers.issue(BOB);

        assertTrue(support.allowAnother(ANN, "olga"));

        String second = vouchers.issue(ANN);
        assertNotEquals(ofAnn, second);
        assertEquals(second, vouchers.issue(ANN));
        assertEquals(ofBob, vouchers.issue(BOB));
        assertEquals(2, ledger.rows("voucher for " + ANN));
    }

    @Test
    void change_doesNothingIfTheRecordHasChangedSinceItWasRead() {
        vouchers.issue(ANN);
        String outdated = support.find(ANN).orElseThrow().id();
        support.allowAnother(ANN, "olga");
        String second = vouchers.issue(ANN);

        assertFalse(records.runAgain(outdated, "omar", "too late"));
        assertEquals(second, vouchers.issue(ANN));
    }

    @Test
    void release_letsARetryRun_andTheFirstCallRollsBack() throws Exception {
        Future<Void> first = ledger.startAndPause(() -> vouchers.issue(ANN));
        assertThrows(OperationInProgressException.class, () -> vouchers.issue(ANN));

        assertTrue(support.release(ANN, "olga"));
        vouchers.issue(ANN);
        ledger.resume();

        assertThrows(ExecutionException.class, first::get);
        assertEquals(1, ledger.rows("voucher for " + ANN));
    }

    @Test
    void release_rejectsAFinishedCall() {
        vouchers.issue(ANN);

        assertThrows(IllegalStateException.class, () -> support.release(ANN, "olga"));
    }

    @Test
    void erase_removesKeyAndResult_butStillBlocksDuplicates() throws Exception {
        vouchers.issue(ANN);
        assertTrue(support.find(ANN).orElseThrow().key().isPresent());

        assertTrue(support.erase(ANN, "olga"));

        assertEquals(Optional.empty(), support.find(ANN).orElseThrow().key());
        var rejection = assertThrows(IdempotencyException.class, () -> vouchers.issue(ANN));
        assertEquals(Refusal.ANSWER_GONE, rejection.refusal());
        assertEquals(1, ledger.rows("voucher for " + ANN));
    }
}
