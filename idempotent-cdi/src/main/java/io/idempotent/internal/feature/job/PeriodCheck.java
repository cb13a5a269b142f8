// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.job;

import io.idempotent.Recovery;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.declaration.ProblemReport;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.Message;

/** Rejects the attributes that cannot be combined with a period. */
public final class PeriodCheck {
    private PeriodCheck() {}

    public static void check(Definition definition, ProblemReport check) {
        if (definition.hasPeriod()) {
            check.rejectIf(
                    definition.isForRequests(),
                    Message.PERIOD_CONFLICT,
                    "'period' cannot be combined with a key from the request, because a retry of that request would"
                            + " run the method again once the period is over; remove 'period'");
            check.rejectIf(
                    definition.whenSucceeded() == WhenSucceeded.RUN_AGAIN,
                    Message.PERIOD_CONFLICT,
                    "'period' cannot be combined with RUN_AGAIN, which stores no run; remove 'whenSucceeded' to skip"
                            + " further calls within the period, or remove 'period' to keep a lock");
            check.rejectIf(
                    definition.recovery() == Recovery.RECONCILE,
                    Message.PERIOD_CONFLICT,
                    "'period' cannot be combined with RECONCILE, since all runs have the same key; move the remote"
                            + " call to another bean's method that has RECONCILE and a key for the work, and then"
                            + " remove 'recovery'");
        }
    }
}
