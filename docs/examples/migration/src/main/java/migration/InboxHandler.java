// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import io.idempotent.Durability;
import io.idempotent.Idempotent;

/**
 * A consumer's handler, whose inbox table is being replaced.
 *
 * <p>Without {@code CLAIMED}, a redelivery after a crash gets {@code OperationInProgressException} until the lease
 * expires, which can stop a listener that does not retry. A concurrent duplicate gets that exception even with
 * {@code CLAIMED}, so prefer a listener that retries.
 */
@ApplicationScoped
public class InboxHandler {
    @PersistenceContext
    EntityManager entities;

    @Inject
    Journal journal;

    @Inject
    Pause pause;

    @Transactional
    public void before(String eventId) {
        if (entities.find(InboxRow.class, eventId) == null) {
            entities.persist(new InboxRow(eventId));
            book(eventId);
        }
    }

    /** The long lease makes sure that even a slow restart ends before it does. */
    @Transactional(TxType.REQUIRES_NEW)
    @Idempotent(name = "inbox-harmed", key = "#{eventId}", lease = "5m")
    public void harmed(String eventId) {
        book(eventId);
    }

    @Transactional
    @Idempotent(name = "handle-event", key = "#{eventId}", durability = Durability.CLAIMED, retention = "30d")
    public void handle(String eventId) {
        if (entities.find(InboxRow.class, eventId) == null) {
            book(eventId);
        }
    }

    private void book(String eventId) {
        journal.addAndFlush(eventId, "booked");
        pause.waitIfEnabled();
    }
}
