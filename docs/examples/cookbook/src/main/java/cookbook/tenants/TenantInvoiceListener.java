// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.tenants;

import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Receives messages, which have no request filter that could set their tenant. */
@ApplicationScoped
public class TenantInvoiceListener {
    public record InvoiceMessage(String tenant, long number) {}

    @Inject
    TenantInvoices invoices;

    public UUID onMessage(InvoiceMessage message) throws Exception {
        return CurrentTenant.callAs(message.tenant(), () -> invoices.book(message.number()));
    }
}
