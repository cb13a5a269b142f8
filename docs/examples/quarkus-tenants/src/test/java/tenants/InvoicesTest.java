// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package tenants;

import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.control.ActivateRequestContext;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.agroal.api.AgroalDataSource;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.Reconciles;
import io.idempotent.Recovery;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;
import io.idempotent.testkit.Deliveries;
import io.idempotent.testkit.Retries;
import io.quarkus.agroal.DataSource.DataSourceLiteral;
import io.quarkus.test.junit.QuarkusTest;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The outcomes that docs/operations/multi-tenancy.md describes for a database per tenant. Each test has its own invoice. */
@QuarkusTest
class InvoicesTest {
    private static final long RECONCILED_INVOICE = 4;

    @Inject
    Invoices invoices;

    @Inject
    RemoteInvoices remoteInvoices;

    @Inject
    Requests requests;

    @Inject
    IdempotencyRecords records;

    @Inject
    @Any
    Instance<AgroalDataSource> pools;

    @ApplicationScoped
    static class Requests {
        @Inject
        SignedInUser user;

        @ActivateRequestContext
        <T> T of(String tenant, Callable<T> work) throws Exception {
            user.signIn(tenant);
            return work.call();
        }
    }

    /** Leaves each call in doubt. */
    @ApplicationScoped
    static class RemoteInvoices {
        @Transactional
        @Idempotent(name = "send-invoice", key = "#{number}", recovery = Recovery.RECONCILE)
        public UUID send(long number) {
            throw new IllegalStateException("The response was lost");
        }
    }

    @ApplicationScoped
    @Reconciles("send-invoice")
    static class InvoiceReconciler implements Reconciler {
        @Inject
        Invoices invoices;

        @Override
        public Verdict reconcile(DoubtfulAttempt attempt) {
            return Verdict.happened(invoices.book(RECONCILED_INVOICE), "the receiver has the invoice");
        }
    }

    private UUID book(String tenant, long invoice) throws Exception {
        return requests.of(tenant, () -> invoices.book(invoice));
    }

    private int bookings(String tenant, long invoice) throws SQLException {
        DataSource pool = pools.select(new DataSourceLiteral(tenant)).get();
        try (var connection = pool.getConnection();
                var count = connection.prepareStatement("SELECT COUNT(*) FROM Booking WHERE invoice = ?")) {
            count.setLong(1, invoice);
            try (var rows = count.executeQuery()) {
                rows.next();
                return rows.getInt(1);
            }
        }
    }

    @Test
    void booking_isSafeToRetry_andARepeatedOneIsFoundInTheTenantsTables() throws Exception {
        Retries.assertSafe(() -> book("acme", 100), () -> bookings("acme", 100));

        AtomicLong number = new AtomicLong(200);
        AssertionError finding = assertThrows(
                AssertionError.class,
                () -> Retries.assertSafe(
                        () -> book("acme", number.incrementAndGet()), () -> bookings("acme", number.get())));
        assertTrue(finding.getMessage().contains("A duplicate changes the table"), finding.getMessage());
    }

    @Test
    void sameKey_runsOnceInEachDatabase() throws Exception {
        UUID ofAcme = Deliveries.assertOnce(() -> book("acme", 1), () -> bookings("acme", 1));
        UUID ofGlobex = Deliveries.assertOnce(() -> book("globex", 1), () -> bookings("globex", 1));

        assertNotEquals(ofAcme, ofGlobex);
        assertEquals(1, bookings("acme", 1));
    }

    @Test
    void bookingAndRecord_commitTogether() throws Exception {
        Deliveries.crashBeforeCommit(() -> book("globex", 2));
        assertEquals(0, bookings("globex", 2));

        book("globex", 2);
        assertEquals(1, bookings("globex", 2));
    }

    @Test
    void operator_findsARecordInItsTenantsDatabase() throws Exception {
        book("globex", 3);

        assertTrue(records.find("book-invoice", Optional.of("globex"), Optional.empty(), 3L)
                .isPresent());
        assertFalse(records.find("book-invoice", Optional.of("acme"), Optional.empty(), 3L)
                .isPresent());
    }

    @Test
    void reconciler_writesWithJpaToTheTenantsDatabase() throws Exception {
        Callable<UUID> send = () -> requests.of("globex", () -> remoteInvoices.send(RECONCILED_INVOICE));
        assertThrows(IllegalStateException.class, send::call);

        UUID reconciled = Deliveries.inTurn(1, send::call).get(0);

        assertEquals(1, bookings("globex", RECONCILED_INVOICE));
        assertEquals(0, bookings("acme", RECONCILED_INVOICE));
        assertEquals(reconciled, book("globex", RECONCILED_INVOICE));
    }
}
