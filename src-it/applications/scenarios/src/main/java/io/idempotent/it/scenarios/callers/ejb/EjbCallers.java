// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers.ejb;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;

import io.idempotent.it.scenarios.callers.BeanCallers;
import io.idempotent.it.scenarios.callers.Callers;
import io.idempotent.it.scenarios.callers.Calls;
import io.idempotent.it.scenarios.callers.Delivery;
import io.idempotent.it.scenarios.callers.Route.Caller;

/** The callers whose transaction the EJB container manages. */
@Stateless
public class EjbCallers {
    @Inject
    Delivery delivery;

    @Inject
    Callers callers;

    @Inject
    BeanCallers beans;

    @Inject
    Calls calls;

    public void required() throws Exception {
        callers.work();
    }

    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public void notSupported(Caller caller) {
        delivery.attempt("caller", caller == Caller.BEAN_BELOW_EJB ? beans::transactional : callers::work);
        calls.further("further-in-ejb");
    }
}
