// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox.internal;

import java.lang.System.Logger.Level;
import java.util.Set;

import com.github.kagkarlsson.scheduler.event.AbstractSchedulerListener;
import io.idempotent.internal.support.settings.LogThrottle;

/** Reports db-scheduler's own failures. It logs them through SLF4J, for which some servers have no provider. Thread-safe. */
final class RelayFailures extends AbstractSchedulerListener {
    private static final Set<SchedulerEventType> FAILURES = Set.of(
            SchedulerEventType.UNEXPECTED_ERROR,
            SchedulerEventType.COMPLETIONHANDLER_ERROR,
            SchedulerEventType.FAILUREHANDLER_ERROR);

    private final LogThrottle throttle = new LogThrottle(System::nanoTime);
    private final String table;

    RelayFailures(String table) {
        this.table = table;
    }

    @Override
    public void onSchedulerEvent(SchedulerEventType type) {
        if (FAILURES.contains(type) && throttle.isDue(table)) {
            System.getLogger("io.idempotent.outbox")
                    .log(
                            Level.WARNING,
                            "The outbox could not read or change " + table
                                    + ", so messages wait or are delivered again."
                                    + " Check the database, its connection pool and the user's privileges. The cause is"
                                    + " logged through SLF4J.");
        }
    }
}
