// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.bridge;

import java.util.function.Supplier;

import io.idempotent.IdempotencyException;

/**
 * Limits the response of a request to a status, so that the request's code may get a result that its client must not
 * see. Thread-safe, and usable after the request has ended.
 */
public interface ResponseLimit {
    /** Stands for a response that the library cannot limit. */
    ResponseLimit NONE = new ResponseLimit() {
        @Override
        public boolean limitToStatus(Supplier<IdempotencyException> rejection) {
            return false;
        }

        @Override
        public int uses() {
            return 0;
        }
    };

    /**
     * Lets the response have nothing but a status. Returns false if it has more, or if that cannot be prevented.
     *
     * @param rejection is called if the response turns out to have more, and replaces that response
     */
    boolean limitToStatus(Supplier<IdempotencyException> rejection);

    /** Returns how often {@link #limitToStatus} has returned true. */
    int uses();
}
