// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.locks.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;

/** Keeps the holder of an {@link UncheckedLock} busy after its transaction, for as long as the test stops its visit. */
@ApplicationScoped
public class SlowObserver {
    /** The name under which the CDI observer visits the test's observer. */
    public static final String VISIT = "after-transaction";

    /** The event that the lock's work fires. */
    public record Locked() {}

    @Inject
    Event<Locked> events;

    @Inject
    UncheckedLock lock;

    @Inject
    Stock stock;

    public void holdLock(String article, boolean rollsBack) {
        try {
            lock.run(article, () -> {
                events.fire(new Locked());
                if (rollsBack) {
                    throw new PlannedFailure();
                }
            });
        } catch (PlannedFailure expected) {
            // The transaction has rolled back, as the test has asked.
        }
    }

    void observe(@Observes(during = TransactionPhase.AFTER_COMPLETION) Locked event) {
        stock.visitObserver(VISIT);
    }

    private static final class PlannedFailure extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}
