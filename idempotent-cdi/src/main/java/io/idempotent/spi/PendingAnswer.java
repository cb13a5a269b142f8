// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.util.Optional;

/**
 * An attempt that waits for its request's response. The first report counts; later ones are ignored, because a runtime
 * may run its filters twice. Thread-safe.
 *
 * @deprecated not for applications: this type connects the library's two jars
 */
@Deprecated(since = "1.1.0")
public interface PendingAnswer {

    /** What a response means for the key. */
    enum Kind {
        /** The request did what it is for. */
        SUCCESS,
        /** A final rejection, for example of an invalid order. */
        REFUSAL,
        /** A failure that the operation lists as a result, even if it rolled back. */
        LISTED,
        /** Nothing was done: the client is asked to authenticate, or to retry. */
        NOT_DONE,
        /** The server cannot serve the request now. */
        UNAVAILABLE,
        /** Another error of the server: it may have done what the request is for. */
        ERROR
    }

    /**
     * Reports the response, before any of it is sent. Ends the attempt, now or as soon as its method has ended.
     *
     * @param kind how it counts
     * @param content what to replay to duplicates; absent to keep what is stored, and zero bytes to replay nothing
     * @throws io.idempotent.IdempotencyException if another attempt owns the key, so that this response must not be
     *     sent
     */
    void answered(Kind kind, Optional<Bytes> content);

    /** Reports that the request has ended. It has no effect if a response was reported before. */
    default void endedWithoutResponse() {}
}
