// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers.ejb;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;

import io.idempotent.Idempotent;
import io.idempotent.it.scenarios.callers.Calls;

/** The idempotent methods of an EJB. */
@Stateless
public class EjbMethods {
    @Inject
    Calls calls;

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
