// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store;

import java.util.Optional;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.internal.settings.Problem;

/** The cause of an unavailable store if no retry can help. */
public final class MisconfiguredStoreException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    public MisconfiguredStoreException(Problem problem) {
        super(problem.toString());
    }

    /** A rejection that asks for no retry, if this is why a store is unavailable. */
    public static Optional<IdempotencyException> rejection(String operation, Throwable failure) {
        return Problem.causes(failure)
                .filter(MisconfiguredStoreException.class::isInstance)
                .findFirst()
                .map(cause -> IdempotencyException.of(
                        Refusal.INVALID_OPERATION, operation, String.valueOf(cause.getMessage()), null));
    }
}
