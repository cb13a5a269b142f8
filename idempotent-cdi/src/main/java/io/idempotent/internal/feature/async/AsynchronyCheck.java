// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.async;

import java.util.Optional;
import java.util.Set;

import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.ProblemReport;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.Message;

/**
 * Rejects a method that returns before it has run, unless it returns a {@code CompletionStage} or {@code Uni}. Its
 * caller would never learn that the call was rejected or has failed.
 */
public record AsynchronyCheck(BeanMethod method, Definition definition, ProblemReport check) {
    /**
     * The annotations that let a method return before it has run. They are listed by name, because their APIs may not
     * be on the class path.
     */
    private static final Set<String> ASYNCHRONOUS = Set.of(
            "jakarta.ejb.Asynchronous",
            "jakarta.enterprise.concurrent.Asynchronous",
            "org.eclipse.microprofile.faulttolerance.Asynchronous");

    /**
     * The advice in the error message for an asynchronous EJB method. Other asynchronous methods are advised to return
     * a {@code CompletionStage}, which an asynchronous EJB method cannot do.
     */
    private static final String MOVE =
            "remove the annotation, and let an asynchronous method of another bean call this one and handle its exceptions";

    private static final String RETURN_A_STAGE =
            "return a CompletionStage, or a CompletionStage<Void> if there is no result: return"
                    + " CompletableFuture.completedFuture(null). A durable operation then needs 'recovery'";

    private static final String SCHEDULE_WOULD_END =
            "a result or an exception ends the schedule of @Asynchronous(runAt = ...), so the job would stop; remove"
                    + " @Idempotent here, call an @Idempotent method of another bean, and catch its exceptions";

    public void run() {
        Optional<String> annotation = findAsynchronousAnnotation();
        if (method.isScheduledByConcurrency() && (definition.hasPeriod() || !method.isAsync())) {
            check.rejectIf(true, Message.RETURNS_BEFORE_RUN, SCHEDULE_WOULD_END);
        } else if (annotation.isPresent() && !method.isAsync()) {
            String remedy = annotation.get().startsWith("jakarta.ejb.") ? MOVE : RETURN_A_STAGE;
            rejectEarlyReturn("@" + annotation.get(), remedy);
        }
        if (method.isCoroutine()) {
            rejectEarlyReturn("suspend", "move the work to a function that does not suspend, and call that");
        }
    }

    private void rejectEarlyReturn(String how, String remedy) {
        check.rejectIf(
                true,
                Message.RETURNS_BEFORE_RUN,
                "the method returns before it has run (" + how
                        + "), so its caller never learns that it was rejected or has failed; " + remedy);
    }

    private Optional<String> findAsynchronousAnnotation() {
        return BeanMethod.annotations(method.method(), method.method().getDeclaringClass(), method.beanClass()).stream()
                .filter(ASYNCHRONOUS::contains)
                .findFirst();
    }
}
