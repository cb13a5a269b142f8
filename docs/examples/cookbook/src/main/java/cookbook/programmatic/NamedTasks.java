// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.programmatic;

import java.time.Duration;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.CallResult;
import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyedCall;
import io.idempotent.Recovery;
import io.idempotent.TransactionBoundary;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;

/** Runs tasks whose names are known only at run time. */
@ApplicationScoped
public class NamedTasks {
    @Inject
    Idempotency idempotency;

    /** Returns false if the task was skipped, because it is running elsewhere. */
    public boolean runAlone(String name, KeyedCall.Action task) throws Exception {
        IdempotentOperation<Void> lock = idempotency
                .operation("task-lock")
                .whenSucceeded(WhenSucceeded.RUN_AGAIN)
                .whenInProgress(WhenInProgress.SKIP)
                .transaction(TransactionBoundary.NOT_SUPPORTED)
                .recovery(Recovery.RETRY)
                .maximumHold(Duration.ofHours(2))
                .build();
        return lock.key(name).runWithStatus(task) == CallResult.Status.RAN;
    }

    /**
     * Returns false if the task was skipped, because it is running or has run within the period. The task runs in a
     * transaction, so its writes commit once per period.
     *
     * <p>A builder's period is always a duration. Each task has an operation of its own, because their periods can
     * differ. An operation keeps its options until the node restarts, so {@code build()} rejects another period for the
     * same name.
     */
    public boolean runOncePer(Duration period, String name, KeyedCall.Action task) throws Exception {
        IdempotentOperation<Void> job =
                idempotency.operation("task-" + name).period(period).build();
        return job.key(name).runWithStatus(task) == CallResult.Status.RAN;
    }
}
