// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.util.Optional;
import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;

/**
 * What happens to a request that was not rejected. Either its method runs, and the response must then be reported on
 * every path, or the stored response is replayed.
 *
 * @param pending receives the method's response; empty if the method does not run
 * @param content the stored response, as the module gave it to {@link PendingAnswer} or {@link AnswerFormat} wrote it;
 *     empty if none was stored
 * @param method otherwise gives the method's result of the first time, or throws the listed exception that it ended
 *     with
 * @deprecated not for applications: this type connects the library's two jars
 */
@Deprecated(since = "1.1.0")
public record Beginning(
        Optional<PendingAnswer> pending, Optional<Bytes> content, Callable<? extends @Nullable Object> method) {

    /**
     * Let the method serve the request.
     *
     * @param pendingResponse receives the response
     * @return the beginning
     */
    public static Beginning begun(PendingAnswer pendingResponse) {
        return new Beginning(Optional.of(pendingResponse), Optional.empty(), () -> null);
    }

    /**
     * Replay the stored response.
     *
     * @param content the stored response
     * @return the beginning
     */
    public static Beginning answered(Bytes content) {
        return new Beginning(Optional.empty(), Optional.of(content), () -> null);
    }

    /**
     * Respond as if the method had ended now as it did the first time.
     *
     * @param method gives its result or throws its exception
     * @return the beginning
     */
    public static Beginning ended(Callable<? extends @Nullable Object> method) {
        return new Beginning(Optional.empty(), Optional.empty(), method);
    }
}
