// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.lang.reflect.Type;
import java.util.Set;

import io.idempotent.KeyType;

/**
 * An operation whose responses are stored: its key comes with the request, or its resource method returns a response.
 * Thread-safe.
 *
 * @deprecated not for applications: this type connects the library's two jars
 */
@Deprecated(since = "1.1.0")
public interface KeyedOperation {

    /**
     * Its stable name.
     *
     * @return the name
     */
    String name();

    /**
     * Where its key comes from.
     *
     * @return one that {@link KeyType#isFromArguments} if its requests are to be {@linkplain #offer offered}
     */
    KeyType type();

    /**
     * The error statuses that are stored and replayed.
     *
     * @return HTTP statuses from 400 to 499
     */
    Set<Integer> replayStatuses();

    /**
     * What its method returns.
     *
     * @return the declared type
     */
    Type resultType();

    /**
     * Makes sure that the calling thread may wait for a store; to be called before it waits for the request's body.
     *
     * @throws io.idempotent.IdempotencyException if the thread is an event loop's
     */
    void checkThread();

    /**
     * Begins the attempt of a request, or finds the response to replay. To be called on the thread, and with the
     * request scope, that the method will be called with.
     *
     * @param request the request
     * @param responses renders the response from what the method returns
     * @return what to do
     * @throws io.idempotent.IdempotencyException if the request is rejected
     */
    Beginning begin(KeyedRequest request, AnswerFormat responses);

    /**
     * Leaves a request to the method's interceptor, which reads the key from the arguments. To be called with the request scope
     * that the method will be called with.
     *
     * @param request receives what the interceptor decides
     */
    default void offer(ServedRequest request) {
        throw new UnsupportedOperationException("The key comes with the request");
    }

    /** Lets a request through that needs no key, for example a GET. */
    void pass();

    /** Lets a request through that has no key, if the operation allows that, and fires an event. */
    void passWithoutKey();
}
