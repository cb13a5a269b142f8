// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/** Adds messages, as the service of an application would. */
@ApplicationScoped
public class Shop {
    public record Placed(String order) {}

    @Inject
    Outbox outbox;

    @Transactional
    @Idempotent(name = "place", key = "#{order}")
    public String place(String order) {
        return outbox.add(new Placed(order));
    }

    @Transactional
    public void inTransaction(Runnable work) {
        work.run();
    }
}
