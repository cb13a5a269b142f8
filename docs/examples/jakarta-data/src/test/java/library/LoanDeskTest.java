// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package library;

import jakarta.inject.Inject;
import jakarta.validation.ConstraintViolationException;

import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.Deliveries;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

@IdempotentTest
class LoanDeskTest {
    @Inject
    LoanDesk desk;

    @Inject
    Loans loans;

    @Test
    void loanAndKey_commitTogether() throws Exception {
        Deliveries.crashBeforeCommit(() -> desk.lend("R-1", "978-0134685991"));
        assertEquals(0, loans.count());

        Deliveries.assertOnce(() -> desk.lend("R-1", "978-0134685991"), loans::count);
    }

    @Test
    void invalidLoan_releasesTheKey() {
        assertThrows(ConstraintViolationException.class, () -> desk.lend("R-1", " "));

        desk.lend("R-1", "978-0134685991");
        assertEquals(1, loans.count());
    }
}
