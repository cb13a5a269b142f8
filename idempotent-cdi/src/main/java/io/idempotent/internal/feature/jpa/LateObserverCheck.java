// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.jpa;

import java.util.Arrays;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;

import io.idempotent.TransactionBoundary;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.ProblemReport;
import io.idempotent.internal.server.jpa.JpaCalls;
import io.idempotent.internal.support.settings.Message;

/** Warns of an observer that runs during the commit, when JPA may already have flushed. */
public final class LateObserverCheck {
    private LateObserverCheck() {}

    public static void warn(BeanMethod method, ProblemReport check) {
        boolean runsDuringCommit = Arrays.stream(method.method().getParameters())
                .map(parameter -> parameter.getAnnotation(Observes.class))
                .anyMatch(observes -> observes != null && observes.during() == TransactionPhase.BEFORE_COMPLETION);
        check.warnIf(
                runsDuringCommit
                        && method.transaction() != TransactionBoundary.REQUIRES_NEW
                        && method.calls()
                                .noneMatch(called -> JpaCalls.flushes(
                                        called, method.beanClass().getClassLoader())),
                Message.OBSERVER_AFTER_FLUSH,
                "a BEFORE_COMPLETION observer can run after JPA's last flush, so what it persists is lost although the call is"
                        + " done. Remove 'during', or call EntityManager.flush() at the end of the method");
    }
}
