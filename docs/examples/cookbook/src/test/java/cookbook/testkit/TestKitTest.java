// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.testkit;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.inject.Inject;

import cookbook.Confirmations;
import cookbook.Ledger;
import cookbook.Mailer;
import cookbook.monitoring.SkippedReports;
import cookbook.monitoring.StockReport;
import cookbook.monitoring.Vouchers;
import io.idempotent.OperationInProgressException;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.Deliveries;
import io.idempotent.testkit.TestRecords;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The tests that docs/reference/test-kit.md shows. */
@IdempotentTest(settings = "idempotent.sql.retention=1h", exclude = SkippedReports.class)
class TestKitTest {
    @Inject
    Vouchers vouchers;

    @Inject
    Ledger ledger;

    @Test
    void voucher_isIssuedOnceWithinTheRetention() throws Exception {
        Deliveries.assertOnce(() -> vouchers.issue("ann"), () -> ledger.rows("voucher for ann"));

        TestRecords.letPass(Duration.ofHours(2));
        vouchers.issue("ann");
        assertEquals(2, ledger.rows("voucher for ann"));
    }

    @Test
    void job_runsOncePerPeriod(StockReport report) throws Exception {
        Deliveries.assertOnce(report::write, () -> ledger.rows("stock report"));

        TestRecords.letPass(Duration.ofHours(1));
        report.write();
        assertEquals(2, ledger.rows("stock report"));
    }

    @Alternative
    @ApplicationScoped
    static class SlowMailer extends Mailer {
        static final Semaphore STARTED = new Semaphore(0);
        static final Semaphore MAY_END = new Semaphore(0);

        @Override
        public synchronized void send(String key, String order) throws IOException {
            STARTED.release();
            MAY_END.acquireUninterruptibly();
            super.send(key, order);
        }
    }

    @Test
    void duplicate_isRejectedWhileTheFirstCallRuns(Confirmations confirmations, Mailer mailer) throws Exception {
        FutureTask<Void> first = new FutureTask<>(() -> {
            confirmations.confirm("SO-7");
            return null;
        });
        new Thread(first).start();
        assertTrue(SlowMailer.STARTED.tryAcquire(1, TimeUnit.MINUTES));

        assertThrows(OperationInProgressException.class, () -> confirmations.confirm("SO-7"));

        SlowMailer.MAY_END.release();
        first.get();
        assertEquals(List.of("SO-7"), mailer.sent());
    }
}
