// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.store;

import java.util.List;
import java.util.Optional;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.internal.support.settings.Problem;

/** Reports that a store is unavailable because of its configuration, so that retrying cannot help. */
public final class MisconfiguredStoreException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    public MisconfiguredStoreException(Problem problem) {
        super(problem.toString());
    }

    /**
     * Returns an {@code INVALID_OPERATION} rejection, which tells the caller not to retry, if a misconfigured store
     * caused the failure. Returns empty for any other failure.
     */
    public static Optional<IdempotencyException> rejection(String operation, Throwable failure) {
        return Problem.causes(failure)
                .filter(MisconfiguredStoreException.class::isInstance)
                .findFirst()
                .map(cause -> IdempotencyException.of(
                        Refusal.INVALID_OPERATION, operation, String.valueOf(cause.getMessage()), null));
    }

    /** A failed check of a transaction can take this exception outside a rejection to a client that lacks its class. */
    private Object writeReplace() {
        Exception plain = new Exception(toString());
        plain.setStackTrace(getStackTrace());
        List.of(getSuppressed()).forEach(plain::addSuppressed);
        return plain;
    }
}
