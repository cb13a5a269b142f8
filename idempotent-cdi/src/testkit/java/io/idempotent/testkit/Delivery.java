// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.util.Optional;

import io.idempotent.Refusal;
import io.idempotent.ResultGoneException;

/**
 * What one delivery of the call under test has led to.
 *
 * @param failedOperation the first operation whose commit the kit has failed
 * @param rejection why the library last rejected one of its calls. A sender over HTTP gets no exception that says so
 * @param thrown what the test's lambda threw
 */
record Delivery(Optional<String> failedOperation, Optional<Refusal> rejection, Optional<Throwable> thrown) {
    /** Returns whether the delivery came before an earlier attempt was settled. */
    boolean isTooEarly() {
        return failedOperation.isEmpty() && (isRejectedAs(Refusal.IN_PROGRESS) || isRejectedAs(Refusal.IN_DOUBT));
    }

    /** Names the failure, unless the delivery has succeeded or has been told that an earlier one did. */
    Optional<String> describeFailure() {
        if (isRejectedAs(Refusal.ALREADY_DONE) || thrown.orElse(null) instanceof ResultGoneException) {
            return Optional.empty();
        }
        return rejection
                .map(Refusal::name)
                .or(() -> thrown.map(failure -> failure.getClass().getName()));
    }

    private boolean isRejectedAs(Refusal reason) {
        return rejection.equals(Optional.of(reason));
    }
}
