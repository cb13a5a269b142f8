// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers.ejb;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;

import io.idempotent.it.scenarios.callers.Callers;
import io.idempotent.it.scenarios.callers.Calls;
import io.idempotent.it.scenarios.callers.Delivery;

/** The EJB that manages its own transaction. */
@Stateless
@TransactionManagement(TransactionManagementType.BEAN)
public class BeanManagedCaller {
    @Inject
    Delivery delivery;

    @Inject
    Callers callers;

    @Inject
    Calls calls;

    @Inject
    UserTransaction transaction;

    public void deliver() {
        delivery.attempt("caller", () -> callers.workIn(transaction));
        calls.further("further-in-ejb");
    }
}
