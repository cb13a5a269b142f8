// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import java.sql.SQLException;
import java.time.YearMonth;
import java.util.Optional;

import jakarta.inject.Inject;

import cookbook.Ledger;
import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.Deliveries;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The outcomes of undoing an operation, in docs/start/keys.md. */
@IdempotentTest
class BillingTest {
    private static final YearMonth MAY = YearMonth.of(2026, 5);

    @Inject
    BillingRun monthly;

    @Inject
    Billing billing;

    @Inject
    Ledger ledger;

    @BeforeEach
    void billMay() throws SQLException {
        monthly.run("S-1", MAY);
    }

    @Test
    void cancelledInvoice_isIssuedAgainOnce() throws SQLException {
        billing.cancel("S-1", MAY, 1);
        monthly.run("S-1", MAY);
        monthly.run("S-1", MAY);

        assertEquals(2, countInvoices());
    }

    @Test
    void cancellationThatRollsBack_leadsToNoSecondInvoice() throws Exception {
        Deliveries.crashBeforeCommit(() -> billing.cancel("S-1", MAY, 1));
        monthly.run("S-1", MAY);

        assertEquals(1, countInvoices());
    }

    @Test
    void retriedCancellation_leadsToNoThirdInvoice() throws SQLException {
        billing.cancel("S-1", MAY, 1);
        monthly.run("S-1", MAY);
        billing.cancel("S-1", MAY, 1);
        monthly.run("S-1", MAY);

        assertEquals(2, countInvoices());
    }

    @Test
    void runAgainInATransactionThatRollsBack_keepsTheOnlyInvoice(IdempotencyRecords records) throws Exception {
        IdempotencyRecord billed = records.find("bill", Optional.empty(), Optional.empty(), "S-1", MAY, 1)
                .orElseThrow();
        Deliveries.crashBeforeCommit(() -> {
            billing.cancel("S-1", MAY, 1);
            assertTrue(records.runAgain(billed.id(), "accounting", "The invoice was cancelled"));
        });
        monthly.run("S-1", MAY);

        assertEquals(0, ledger.rows("cancellation S-1 " + MAY));
        assertEquals(1, countInvoices());
    }

    private int countInvoices() throws SQLException {
        return ledger.rows("invoice S-1 " + MAY);
    }
}
