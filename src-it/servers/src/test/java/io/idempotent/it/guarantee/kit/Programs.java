// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.kit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.AfterCommitTasks;

@ApplicationScoped
public class Programs {
    @Inject
    Books books;

    @Inject
    InvoiceEjb invoices;

    @Inject
    AfterCommitTasks afterCommit;

    public void run(Program program, String id) {
        switch (program) {
            case CORRECT -> invoices.invoice(id);
            case TASKS_AFTER_THE_COMMIT -> {
                afterCommit.run(() -> books.invoiceAndFail(id));
                afterCommit.run(() -> books.invoiceIfSold(id));
            }
            case TASK_FROM_A_JPA_CALLBACK ->
                books.runAtUpdate(id, () -> afterCommit.run(() -> books.invoiceIfSold(id)));
            case EJB_AFTER_THE_COMMIT -> afterCommit.run(() -> invoices.invoice(id));
            case OWN_TRANSACTION -> invoices.invoiceAlone(id);
        }
        books.sell(id);
    }
}
