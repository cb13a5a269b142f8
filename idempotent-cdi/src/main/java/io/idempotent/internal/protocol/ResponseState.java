// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;

import io.idempotent.internal.bridge.PendingAnswer;
import io.idempotent.spi.Bytes;

/**
 * The state of the HTTP response that belongs to an attempt. It is {@link NoRequest} or {@link OfCaller} if the key did
 * not come with a request.
 */
public sealed interface ResponseState {

    record NoRequest() implements ResponseState {}

    /**
     * The call's key did not come with an HTTP request, but its caller is a transactional JAX-RS resource method. The
     * library checks that this resource method does not respond with a success after the call was rolled back.
     */
    record OfCaller() implements ResponseState {}

    /**
     * The request filter has begun the attempt, and the request has not yet reached the interceptor of the resource
     * method.
     */
    record Unjoined(RequestMode mode) implements ResponseState {}

    /**
     * The request has reached the interceptor of a synchronous resource method. The attempt does not end until the HTTP
     * response is known.
     */
    record Awaited() implements ResponseState {}

    /**
     * The method is asynchronous. The attempt ends when the method's work ends, and the response is sent afterwards.
     */
    record Deferred() implements ResponseState {}

    record Sent(Response response) implements ResponseState {}

    /** The response of an asynchronous method has been reported after the attempt ended, and has yet to be stored. */
    record Late(Response response) implements ResponseState {}

    /** The request has ended without reaching the interceptor of the resource method. */
    record Bypassed(RequestMode mode, Response response) implements ResponseState {}

    /**
     * Describes how a request ended.
     *
     * @param status the kind of the response's status; empty if the request ended without a response
     * @param content the serialized response that duplicates get; empty if there is none to store
     */
    record Response(Optional<PendingAnswer.Kind> status, Optional<Bytes> content) {
        public static final Response NONE = new Response(Optional.empty(), Optional.empty());

        /** Returns this response as one that is never stored, even if {@code replayStatuses} lists its status. */
        public Response unstored() {
            Optional<PendingAnswer.Kind> unlisted =
                    is(PendingAnswer.Kind.LISTED) ? Optional.of(PendingAnswer.Kind.UNAVAILABLE) : status;
            return new Response(unlisted, Optional.empty());
        }

        public boolean is(PendingAnswer.Kind kind) {
            return status.equals(Optional.of(kind));
        }
    }

    /** Returns whether the attempt's key came with an HTTP request. */
    default boolean isOfOwnRequest() {
        return !(this instanceof NoRequest || this instanceof OfCaller);
    }

    default Response response() {
        return Response.NONE;
    }
}
