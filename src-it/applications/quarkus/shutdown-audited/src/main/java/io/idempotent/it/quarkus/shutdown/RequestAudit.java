// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus.shutdown;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Destroyed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Observes;
import jakarta.transaction.Transactional;

import io.quarkus.logging.Log;

/** Begins a transaction after each request. It would recurse without end if the library observed new transactions. */
@ApplicationScoped
public class RequestAudit {
    @Transactional
    void audit(@Observes @Destroyed(RequestScoped.class) Object request) {
        Log.info("A request has ended");
    }
}
