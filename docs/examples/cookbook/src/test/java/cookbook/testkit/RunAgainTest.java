// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.testkit;

import cookbook.Ledger;
import cookbook.monitoring.StockReport;
import cookbook.monitoring.Vouchers;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.TestRecords;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The ways of docs/reference/faq.md to let repeated calls run in a test. */
@IdempotentTest(
        settings = {
            "idempotent.store=memory",
            "cookbook.Orders/importOrder/Idempotent/durability=AUTO",
            "cookbook.monitoring.Vouchers/issue/Idempotent/whenSucceeded=RUN_AGAIN"
        })
class RunAgainTest {
    @Test
    void overriddenMethod_runsEachTime(Vouchers vouchers, Ledger ledger) throws Exception {
        vouchers.issue("ann");
        vouchers.issue("ann");

        assertEquals(2, ledger.rows("voucher for ann"));
    }

    @Test
    void otherMethod_runsAgainOnceItsRecordsAreForgotten(StockReport report, Ledger ledger) throws Exception {
        report.write();
        report.write();
        assertEquals(1, ledger.rows("stock report"));

        TestRecords.forgetAll();
        report.write();
        assertEquals(2, ledger.rows("stock report"));
    }
}
