// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.ee;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;

import io.idempotent.AfterCommitTasks;
import io.idempotent.it.scenarios.Effects;

/** Commits by itself, and has an observer that adds a transactional task after that commit. */
@Stateless
public class AuditLog {
    record Logged(String key) {}

    @Inject
    Event<Logged> events;

    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void log(String key) {
        events.fire(new Logged(key));
    }

    static void addTask(
            @Observes(during = TransactionPhase.AFTER_SUCCESS) Logged logged, AfterCommitTasks tasks, Effects effects) {
        tasks.run(() -> effects.addInTransaction(logged.key(), () -> {}));
    }
}
