// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.waiting;

import java.lang.reflect.Type;

import io.idempotent.WhenInProgress;
import io.idempotent.internal.declaration.ProblemReport;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.value.outcome.OutcomeFormat;

/** Checks {@code whenInProgress = SKIP}. A skipped duplicate gets no result, so the method must return {@code void} or an {@code Optional}. */
public final class SkippedResultCheck {
    private SkippedResultCheck() {}

    public static void check(Definition definition, Type type, ProblemReport check) {
        boolean skips = definition.whenInProgress() == WhenInProgress.SKIP;
        boolean lacksResult = skips && type != void.class && type != Void.class && !OutcomeFormat.isOptional(type);
        check.rejectIf(
                        lacksResult && definition.hasPeriod(),
                        Message.PERIOD_WITH_RESULT,
                        "'period' skips a call while another one runs, which leaves no result to return;"
                                + " return void or an Optional, or set whenSucceeded = REJECT to reject all other calls")
                .rejectIf(
                        lacksResult && !definition.hasPeriod(),
                        Message.SKIP_WITH_RESULT,
                        "whenInProgress = SKIP returns no result to a duplicate, but the method has one; choose REJECT"
                                + " or WAIT, or return an Optional if the skipped caller need not retry when the first"
                                + " call fails")
                .rejectIf(
                        skips && definition.isForRequests() && !definition.hasPeriod(),
                        Message.SKIP_ON_ENDPOINT,
                        "whenInProgress = SKIP would report success to a client while its request may still fail;"
                                + " choose REJECT or WAIT");
    }
}
