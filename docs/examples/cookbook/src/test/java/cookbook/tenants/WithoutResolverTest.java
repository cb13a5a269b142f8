// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.tenants;

import java.util.UUID;

import cookbook.Ledger;
import cookbook.tenants.TenantInvoiceListener.InvoiceMessage;
import io.idempotent.junit.IdempotentTest;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The mistake that docs/operations/multi-tenancy.md begins with. */
@IdempotentTest
class WithoutResolverTest {
    @Test
    void secondTenant_getsTheFirstTenantsResult(TenantInvoiceListener listener, Ledger ledger) throws Exception {
        UUID ofAcme = listener.onMessage(new InvoiceMessage("acme", 1));

        assertEquals(ofAcme, listener.onMessage(new InvoiceMessage("globex", 1)));
        assertEquals(1, ledger.rows("invoice 1"));
    }
}
