// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.tenants;

import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import cookbook.Ledger;
import io.idempotent.Idempotent;

/** Books the invoices of all tenants in one table. */
@ApplicationScoped
public class TenantInvoices {
    @Inject
    Ledger ledger;

    /** Returns the id of the booking. */
    @Transactional
    @Idempotent(name = "book-tenant-invoice", key = "#{number}")
    public UUID book(long number) {
        ledger.add("invoice " + number);
        return UUID.randomUUID();
    }
}
