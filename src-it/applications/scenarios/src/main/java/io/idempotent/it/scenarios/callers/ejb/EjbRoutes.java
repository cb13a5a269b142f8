// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers.ejb;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.Response;

import io.idempotent.it.scenarios.callers.Ejbs;
import io.idempotent.it.scenarios.callers.Route.Call;
import io.idempotent.it.scenarios.callers.Route.Caller;

/** Leads a delivery to its EJB. */
@ApplicationScoped
public class EjbRoutes implements Ejbs {
    @Inject
    EjbCallers containerManaged;

    @Inject
    BeanManagedCaller beanManaged;

    @Inject
    EjbMethods methods;

    @Override
    public void deliver(Caller caller) throws Exception {
        switch (caller) {
            case EJB -> containerManaged.required();
            case EJB_WITH_USER_TRANSACTION -> beanManaged.deliver();
            default -> containerManaged.notSupported(caller);
        }
    }

    @Override
    public void call(Call call, String event) throws Exception {
        if (call == Call.EJB_REQUIRED) {
            methods.required(event);
        } else {
            methods.requiresNew(event);
        }
    }

    @Override
    public Response book(String event) throws Exception {
        return methods.book(event);
    }
}
