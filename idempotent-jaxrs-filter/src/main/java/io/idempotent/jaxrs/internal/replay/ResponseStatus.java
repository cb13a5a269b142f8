// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.Set;

import io.idempotent.spi.PendingAnswer.Kind;

/**
 * Decides what a response status means for the request's key, for example whether the response is stored or the key is
 * released. Each constant is the rule for one kind of request.
 */
public enum ResponseStatus {
    /** The rule for a request whose retries are compared with it in everything that the method is known to read. */
    OF_COMPARED_REQUEST,

    /**
     * The rule for a request whose key anyone can send, and whose retry may differ in something that the method checks.
     * A 400 releases the key: it may have rejected a forged signature, and must not block the real request.
     */
    OF_UNVERIFIED_REQUEST,

    /**
     * The rule for a one-time token. Only a success uses the token up, so that a user can correct a form and send it
     * again.
     */
    OF_TOKEN;

    /**
     * The statuses that mean that the request was not processed and should be sent again. 307 and 308 are not listed,
     * because applications also send them after the work is done, which would then run twice.
     */
    private static final Set<Integer> NOT_DONE = Set.of(401, 403, 408, 421, 425, 429);

    /**
     * Returns whether duplicates get a response of this kind.
     *
     * @param isOutcome whether the method has returned the response, or has thrown a listed exception
     */
    static boolean isStored(Kind kind, boolean isOutcome) {
        return kind == Kind.SUCCESS || kind == Kind.LISTED || (kind == Kind.REFUSAL && isOutcome);
    }

    /**
     * Classifies a response status. Under a token, a 5xx is not treated like a 4xx, because an operation that
     * reconciles must be in doubt after a server error.
     */
    Kind kind(int status, Set<Integer> replayStatuses) {
        if (this == OF_TOKEN && status >= 400) {
            return status >= 500 ? Kind.UNAVAILABLE : Kind.NOT_DONE;
        }
        if (replayStatuses.contains(status)) {
            return Kind.LISTED;
        }
        if (status < 400) {
            return Kind.SUCCESS;
        }
        if (status >= 500) {
            return status == 503 ? Kind.UNAVAILABLE : Kind.ERROR;
        }
        boolean isNotDone = NOT_DONE.contains(status) || (status == 400 && this == OF_UNVERIFIED_REQUEST);
        return isNotDone ? Kind.NOT_DONE : Kind.REFUSAL;
    }
}
