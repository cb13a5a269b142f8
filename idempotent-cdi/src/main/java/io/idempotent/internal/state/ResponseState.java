// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.state;

import java.util.Optional;

import io.idempotent.spi.Bytes;
import io.idempotent.spi.PendingAnswer.Kind;

/** The HTTP response, if the key came with a request. */
public sealed interface ResponseState {

    record NoRequest() implements ResponseState {}

    /** The call has no request of its own. A transactional resource method makes it, whose response is checked for a rollback. */
    record OfCaller() implements ResponseState {}

    /** The filter has begun the attempt; no interceptor has joined it. */
    record Unjoined(RequestMode mode) implements ResponseState {}

    /** The method responds before it returns, and the attempt ends with the response. */
    record Awaited() implements ResponseState {}

    /** The method is asynchronous: the attempt ends with its work, and the response comes after that. */
    record Deferred() implements ResponseState {}

    record Sent(Response response) implements ResponseState {}

    /** The deferred response has come, and the store does not have it yet. */
    record Late(Response response) implements ResponseState {}

    /** The request ended, and no interceptor had joined. */
    record Bypassed(RequestMode mode, Response response) implements ResponseState {}

    /**
     * How a request ended.
     *
     * @param status empty if the request ended without a response
     * @param content what duplicates get; empty if it cannot be stored
     */
    record Response(Optional<Kind> status, Optional<Bytes> content) {
        public static final Response NONE = new Response(Optional.empty(), Optional.empty());

        boolean is(Kind kind) {
            return status.equals(Optional.of(kind));
        }
    }

    /** Whether the key came with a request. */
    default boolean isOfOwnRequest() {
        return !(this instanceof NoRequest || this instanceof OfCaller);
    }

    default Response response() {
        return Response.NONE;
    }
}
