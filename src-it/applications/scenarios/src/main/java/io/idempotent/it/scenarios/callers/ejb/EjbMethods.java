// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers.ejb;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.Response;

import io.idempotent.Idempotent;
import io.idempotent.OnErrorStatus;
import io.idempotent.WhenSucceeded;
import io.idempotent.it.scenarios.callers.Calls;
import io.idempotent.it.scenarios.callers.Rollbacks;

/** The idempotent methods of an EJB. */
@Stateless
public class EjbMethods {
    @Inject
    Calls calls;

    @Inject
    Rollbacks rollbacks;

    @Idempotent(
            name = "rollbacks-ejb",
            key = "#{event}",
            onErrorStatus = OnErrorStatus.ROLL_BACK,
            whenSucceeded = WhenSucceeded.REJECT)
    public Response book(String event) throws Exception {
        return rollbacks.book(event);
    }

    @TransactionAttribute(TransactionAttributeType.REQUIRED)
    @Idempotent(name = "callers-ejb-required", key = "#{event}")
    public String required(String event) throws Exception {
        calls.book(event);
        return "booked";
    }

    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    @Idempotent(name = "callers-ejb-requires-new", key = "#{event}")
    public String requiresNew(String event) throws Exception {
        calls.book(event);
        return "booked";
    }
}
