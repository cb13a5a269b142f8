// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import javax.naming.NamingException;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;

import io.idempotent.it.scenarios.callers.Route.Caller;
import io.idempotent.it.scenarios.callers.Route.Fault;

/** The callers that are transactional observers. */
@ApplicationScoped
public class Observers {
    @Inject
    Delivery delivery;

    @Inject
    Calls calls;

    record Notice() {}

    void beforeCompletion(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Notice notice) throws NamingException {
        if (callsAs(Caller.BEFORE_COMPLETION) && delivery.stages(Fault.CALLER_ROLLS_BACK)) {
            delivery.transaction().setRollbackOnly();
            delivery.failed("caller", new StagedFailure());
        }
    }

    void afterSuccess(@Observes(during = TransactionPhase.AFTER_SUCCESS) Notice notice) {
        callsAs(Caller.AFTER_SUCCESS);
    }

    void afterFailure(@Observes(during = TransactionPhase.AFTER_FAILURE) Notice notice) {
        callsAs(Caller.AFTER_FAILURE);
    }

    private boolean callsAs(Caller observer) {
        if (delivery.route().has(observer)) {
            delivery.attempt("call", calls::call);
            return true;
        }
        return false;
    }
}
