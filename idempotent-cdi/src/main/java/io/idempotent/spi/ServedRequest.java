// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import org.jspecify.annotations.Nullable;

/**
 * A request whose key is in the arguments of its resource method. Only the method's interceptor can begin the attempt, and it
 * reports here what a filter would otherwise learn itself.
 *
 * @deprecated not for applications: this type connects the library's two jars
 */
@Deprecated(since = "1.1.0")
public interface ServedRequest {

    /**
     * Renders the response from what the method returns.
     *
     * @return the format for this request
     */
    AnswerFormat format();

    /**
     * The method is about to run.
     *
     * @param pending receives the response, on every path
     */
    void begun(PendingAnswer pending);

    /**
     * The method does not run, since the request is a duplicate.
     *
     * @param stored what was stored of the first response
     * @return the response or result to return in the method's place
     * @throws io.idempotent.IdempotencyException if the caller may not have it, or it cannot be replayed
     */
    @Nullable
    Object replay(Beginning stored);

    /**
     * Whether the method has chosen how its result is written. The result alone could then reveal what the response hides, so
     * the response is stored instead.
     *
     * @return true if the result that has just been returned must not be stored
     */
    default boolean withholdsResult() {
        return false;
    }

    /**
     * Is no longer called.
     *
     * @deprecated every replay passes {@link #replay}
     */
    @Deprecated(since = "1.1.0")
    default void resultReplayed() {}
}
