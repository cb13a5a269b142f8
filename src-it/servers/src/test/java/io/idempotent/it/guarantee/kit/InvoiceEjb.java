// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.kit;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;

import io.idempotent.it.scenarios.Database;

@Stateless
public class InvoiceEjb {
    @Inject
    Database database;

    public void invoice(String id) {
        database.update("INSERT INTO invoice VALUES (?)", id);
    }

    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void invoiceAlone(String id) {
        invoice(id);
    }
}
