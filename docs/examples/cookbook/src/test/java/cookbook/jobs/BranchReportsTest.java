// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.jobs;

import java.time.Duration;

import jakarta.inject.Inject;

import cookbook.Ledger;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.Retries;
import io.idempotent.testkit.TestRecords;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

@IdempotentTest(settings = "cookbook.jobs.BranchReports/write/Idempotent/period=1h")
class BranchReportsTest {
    @Inject
    BranchReports reports;

    @Inject
    Ledger ledger;

    @Test
    void isSafeToRetry() throws Exception {
        Retries.assertSafe(() -> reports.write("north", null), () -> ledger.rows("report for north"));
    }

    @Test
    void runsOncePerPeriod() throws Exception {
        reports.write("north", null);
        reports.write("north", null);
        assertEquals(1, ledger.rows("report for north"));

        TestRecords.letPass(Duration.ofHours(1));
        reports.write("north", null);
        assertEquals(2, ledger.rows("report for north"));
    }
}
