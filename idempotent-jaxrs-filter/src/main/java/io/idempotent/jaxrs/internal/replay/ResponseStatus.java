// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.Set;

import io.idempotent.spi.PendingAnswer.Kind;

/** What a status says of the request. */
public enum ResponseStatus {
    /** A retry is the same request in all that the method is known to read. */
    OF_COMPARED_REQUEST,

    /**
     * Anyone can send the key, and a retry may differ in what the method checks. So a 400 may reject a wrong signature, and must
     * not take the key of the real delivery.
     */
    OF_UNVERIFIED_REQUEST,

    /** Only a success uses a token up: a form with a mistake is fixed and sent again. */
    OF_TOKEN;

    /**
     * The request was not processed, and the client is asked to send it again. 307 and 308 are not listed: applications also send
     * them after the work is done, which would then run twice.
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

    /** After an error of the server, an operation that reconciles is in doubt, also under a token. */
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
