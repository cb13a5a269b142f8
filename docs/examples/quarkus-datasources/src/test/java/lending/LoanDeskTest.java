// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package lending;

import java.util.Optional;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.transaction.Transactional;

import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.testkit.Deliveries;
import io.idempotent.testkit.Retries;
import io.quarkus.test.junit.QuarkusTest;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The outcomes that docs/operations/several-datasources.md describes. Each test has its own book. */
@QuarkusTest
class LoanDeskTest {
    @Inject
    LoanDesk desk;

    @Inject
    Catalog catalog;

    @Inject
    CarelessDesk careless;

    @Inject
    IdempotencyRecords records;

    @Inject
    @Named("loans")
    DataSource loans;

    /** Writes to "loans", but leaves its records in the datasource of the setting. */
    @ApplicationScoped
    static class CarelessDesk {
        @Inject
        @Named("loans")
        DataSource loans;

        @Transactional
        @Idempotent(name = "lend-carelessly", key = "#{isbn}")
        public void lend(String isbn) {
            Sql.update(loans, "INSERT INTO loan VALUES (?, 'ann')", isbn);
        }
    }

    private int loansOf(String isbn) {
        return Sql.count(loans, "SELECT COUNT(*) FROM loan WHERE isbn = ?", isbn);
    }

    @Test
    void writeToBothDatabases_isSafeToRetry() throws Exception {
        Retries.assertSafe(
                () -> desk.holdAndLend(new Loan("L-retried", "retried", "ann")),
                () -> loansOf("retried"),
                () -> catalog.holds("retried"));
    }

    @Test
    void loanAndRecord_commitTogetherInTheNamedDatasource() throws Exception {
        Loan loan = new Loan("L-1", "first", "ann");
        Deliveries.crashBeforeCommit(() -> desk.lend(loan));
        assertEquals(0, loansOf("first"));

        Deliveries.assertOnce(() -> desk.lend(loan), () -> loansOf("first"));
        desk.lend(new Loan("L-2", "first", "bob"));

        assertEquals(2, loansOf("first"));
        IdempotencyRecord stored =
                records.find("lend", Optional.empty(), Optional.empty(), "L-1").orElseThrow();
        assertEquals(Optional.of("loans"), stored.datasource());
    }

    @Test
    void recordInAnotherDatasource_failsTheCall() {
        assertThrows(RuntimeException.class, () -> careless.lend("second"));
        assertEquals(0, loansOf("second"));
    }

    @Test
    void suspendedTransaction_canReadTheOtherDatasource() throws Exception {
        Deliveries.assertOnce(() -> desk.lendUnlessHeld(new Loan("L-3", "third", "ann")), () -> loansOf("third"));
        catalog.hold("H-1", "third");

        var failure =
                assertThrows(IllegalStateException.class, () -> desk.lendUnlessHeld(new Loan("L-4", "third", "bob")));
        assertEquals("The book is on hold", failure.getMessage());
    }

    @Test
    void innerWrite_survivesACrash_andIsNotRepeated() throws Exception {
        Loan loan = new Loan("L-5", "fourth", "ann");
        Deliveries.crashBeforeCommit(() -> desk.holdAndLend(loan));
        assertEquals(1, catalog.holds("fourth"));
        assertEquals(0, loansOf("fourth"));

        Deliveries.assertOnce(() -> desk.holdAndLend(loan), () -> loansOf("fourth"));
        assertEquals(1, catalog.holds("fourth"));

        desk.holdAndLend(new Loan("L-6", "fourth", "bob"));
        assertEquals(2, catalog.holds("fourth"));
    }
}
