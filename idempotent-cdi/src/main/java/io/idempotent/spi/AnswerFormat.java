// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.lang.reflect.Type;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

/**
 * Serializes results that are HTTP responses, with a status and headers. The HTTP module provides it as a CDI bean,
 * whose presence shows that the module is deployed. Implementations are thread-safe.
 *
 * @deprecated not for applications: this type connects the library's two jars
 */
@Deprecated(since = "1.1.0")
public interface AnswerFormat {

    /**
     * Whether a declared type is a response.
     *
     * @param declared a method's result type
     * @return whether {@link #write} is asked
     */
    boolean covers(Type declared);

    /**
     * What a response means for the key.
     *
     * @param result the result, not null; or what was thrown in its place
     * @param replayStatuses the failures that are results
     * @return what it says of the request
     */
    PendingAnswer.Kind kind(Object result, Set<Integer> replayStatuses);

    /**
     * Serializes a response whose transaction is about to commit.
     *
     * @param result the result
     * @return what to replay to duplicates; empty if it cannot be stored yet
     */
    Optional<Bytes> write(@Nullable Object result);

    /**
     * Builds a stored response for the caller of a method, without a request.
     *
     * @param content the stored response
     * @return the response; empty if it cannot be read
     */
    default Optional<Object> read(Bytes content) {
        return Optional.empty();
    }

    /**
     * Builds a response from a body that an operator supplied.
     *
     * @param json the body
     * @return a success response
     */
    Object ofJson(String json);

    /**
     * Observes the response of a method that resumes an {@code AsyncResponse} argument after it has returned.
     *
     * @param arguments the method's arguments
     * @param given to be completed with the method's response
     * @param recorded completed with the same when it is recorded, so that it may be sent
     * @return the arguments to call the method with
     */
    default @Nullable Object[] watched(
            @Nullable Object[] arguments,
            CompletableFuture<@Nullable Object> given,
            CompletionStage<@Nullable Object> recorded) {
        return arguments;
    }

    /**
     * Converts a response to the class that a method declares, which can be a runtime's own.
     *
     * @param response what {@link #read} or {@link #ofJson} has built
     * @param declared the method's result type
     * @return what the method can return
     */
    default Object as(Object response, Type declared) {
        return response;
    }

    /**
     * Takes the views that the calling thread has chosen to the thread that records and sends an asynchronous result.
     *
     * @param task what that thread will run
     * @return the task with those views
     */
    default Runnable withViews(Runnable task) {
        return task;
    }

    /**
     * Whether a retry needs the response as it is sent. The library asks this before it serializes the outcome.
     *
     * @param outcome what the method has just returned or thrown
     * @return true behind an opaque provider, and for a stream
     */
    default boolean awaitsResponse(Object outcome) {
        return false;
    }

    /**
     * Returns whether duplicates must wait for the sent response for as long as this node runs. The library asks this
     * after it has serialized the outcome.
     *
     * @return true if {@code idempotent.http.exact-replay} needs the sent response of this request
     * @since 1.2.0
     */
    default boolean awaitsExactResponse() {
        return false;
    }

    /**
     * Returns whether the stored outcome may only be used to rebuild a response that is compared with the sent one.
     *
     * @return true if a provider may hide a part of the outcome only when the method has run
     * @since 1.2.0
     */
    default boolean restrictsOutcome() {
        return false;
    }

    /**
     * Whether an asynchronous response can depend on the thread that sends it.
     *
     * @param outcome what the method has completed with
     * @return true if a provider or serializer reads more than request and response
     */
    default boolean needsThread(@Nullable Object outcome) {
        return false;
    }
}
