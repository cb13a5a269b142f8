// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

import java.time.Duration;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.Timeout;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;

import io.idempotent.Idempotent;

/** A singleton with a dependency, a timer and observers. */
@Singleton
@Startup
@DependsOn("Catalog")
public class Office {
    public record Placed(String order, TransactionPhase phase) {}

    @EJB
    Books books;

    @Inject
    Event<Placed> events;

    @Resource
    TimerService timers;

    /** No descriptor gives this environment entry a value, so it keeps its default. */
    @Resource(name = "office/open")
    boolean isOpen = true;

    private boolean hasCatalog;

    @PostConstruct
    void open() {
        hasCatalog = books.count("sample") == 1;
        timers.createSingleActionTimer(Duration.ofDays(1).toMillis(), new TimerConfig("closing", false));
    }

    @Timeout
    void close() {
        hasCatalog = false;
    }

    @Idempotent(name = "office", key = "#{order}")
    public void place(String order) {
        if (hasCatalog && isOpen) {
            books.book(order);
        }
    }

    @Idempotent(
            name = "office-with-event",
            key = "#{order}",
            payload = {})
    public void placeWithOwnEvent(String order, TransactionPhase phase) {
        events.fire(new Placed(order, phase));
    }

    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void bookAtOnce(@Observes Placed event) {
        if (event.phase() == TransactionPhase.IN_PROGRESS) {
            books.book(event.order());
        }
    }

    /** With {@code REQUIRED}, the servers disagree: Payara books, and WildFly loses the booking. */
    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void bookAfterSuccess(@Observes(during = TransactionPhase.AFTER_SUCCESS) Placed event) {
        if (event.phase() == TransactionPhase.AFTER_SUCCESS) {
            books.book(event.order());
        }
    }

    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void bookAfterCompletion(@Observes(during = TransactionPhase.AFTER_COMPLETION) Placed event) {
        if (event.phase() == TransactionPhase.AFTER_COMPLETION) {
            books.book(event.order());
        }
    }
}
