// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.shop;

import jakarta.ejb.Asynchronous;
import jakarta.ejb.Stateless;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;

import io.idempotent.it.scenarios.ShutdownResource;

/** Consumes events on a server without a message broker. */
@Stateless
public class HeldObserver {
    @Inject
    ShutdownResource calls;

    @Asynchronous
    public void consume(@Observes ShutdownResource.Start start) {
        calls.consume(start.key());
    }
}
