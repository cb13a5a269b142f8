// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.tenants;

import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import cookbook.Ledger;
import cookbook.tenants.TenantInvoiceListener.InvoiceMessage;
import io.idempotent.DocumentNumbers;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.Reconciles;
import io.idempotent.Recovery;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;
import io.idempotent.testkit.Deliveries;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The outcomes that docs/operations/multi-tenancy.md describes for tenants that share their tables. */
@IdempotentTest(include = CurrentTenant.class)
class TenantsTest {
    @Inject
    TenantInvoiceListener listener;

    @Inject
    TenantInvoices invoices;

    @Inject
    RemoteInvoices remoteInvoices;

    @Inject
    Ledger ledger;

    @Inject
    DocumentNumbers numbers;

    @Inject
    IdempotencyRecords records;

    /** Leaves each call in doubt, and books the invoice in its reconciler. */
    @ApplicationScoped
    static class RemoteInvoices {
        @Transactional
        @Idempotent(name = "send-tenant-invoice", key = "#{number}", recovery = Recovery.RECONCILE)
        public UUID send(long number) {
            throw new IllegalStateException("The response was lost");
        }
    }

    @ApplicationScoped
    @Reconciles("send-tenant-invoice")
    static class InvoiceReconciler implements Reconciler {
        @Inject
        TenantInvoices invoices;

        @Override
        public Verdict reconcile(DoubtfulAttempt attempt) throws Exception {
            String tenant = attempt.tenant().orElseThrow();
            UUID booking = CurrentTenant.callAs(tenant, () -> invoices.book(1));
            return Verdict.happened(booking, "the receiver has the invoice");
        }
    }

    @Test
    void sameKey_runsOnceForEachTenant() throws Exception {
        UUID ofAcme = listener.onMessage(new InvoiceMessage("acme", 1));
        UUID ofGlobex = listener.onMessage(new InvoiceMessage("globex", 1));

        assertNotEquals(ofAcme, ofGlobex);
        assertEquals(ofAcme, listener.onMessage(new InvoiceMessage("acme", 1)));
        assertEquals(2, ledger.rows("invoice 1"));
    }

    @Test
    void callWithoutTenant_getsTheResolversException() throws Exception {
        var failure = assertThrows(IllegalStateException.class, () -> invoices.book(1));

        assertEquals("This thread has no tenant", failure.getMessage());
        assertEquals(0, ledger.rows("invoice 1"));
    }

    @Test
    void documentNumbers_areSeparateForEachTenant() throws Exception {
        assertEquals(1, CurrentTenant.callAs("acme", () -> numbers.next("invoice")));
        assertEquals(2, CurrentTenant.callAs("acme", () -> numbers.next("invoice")));
        assertEquals(1, CurrentTenant.callAs("globex", () -> numbers.next("invoice")));
    }

    @Test
    void operator_findsARecordByItsTenant() throws Exception {
        listener.onMessage(new InvoiceMessage("acme", 1));

        assertTrue(hasFirstInvoice("acme"));
        assertFalse(hasFirstInvoice("globex"));
    }

    private boolean hasFirstInvoice(String tenant) {
        return records.find("book-tenant-invoice", Optional.of(tenant), Optional.empty(), 1L)
                .isPresent();
    }

    @Test
    void reconciler_booksAsTheTenantOfTheAttempt() throws Exception {
        Callable<UUID> send = () -> CurrentTenant.callAs("globex", () -> remoteInvoices.send(1));
        assertThrows(IllegalStateException.class, send::call);

        UUID reconciled = Deliveries.inTurn(1, send::call).get(0);

        assertEquals(reconciled, listener.onMessage(new InvoiceMessage("globex", 1)));
        assertEquals(1, ledger.rows("invoice 1"));
    }
}
