// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

/** Selects what happens to a duplicate while the first call with the same key is still running. */
public enum WhenInProgress {
    /** The duplicate is rejected at once with {@link OperationInProgressException}. */
    REJECT,
    /**
     * The duplicate waits up to {@link Idempotent#waitLimit()} for the first call to finish, and is then handled as if
     * it had arrived after that call. The duplicate is rejected as under {@link #REJECT} if the limit is reached, too
     * many calls are waiting, or its thread is interrupted.
     *
     * <p>The duplicate also waits inside a transaction, and holds that transaction's connection and locks meanwhile. It
     * is rejected early if the connection pool runs out, and at once if its own thread holds the key.
     */
    WAIT,

    /**
     * The duplicate returns at once, without running the method. Use this for jobs that several nodes start at the same
     * time. The method must return {@code void} or an {@code Optional}, which is empty for a skipped call. Do not use
     * this for HTTP requests, because the client would not learn whether the first call succeeds.
     */
    SKIP,

    /**
     * A request with a header key waits, a periodic job is skipped, and any other duplicate is rejected.
     *
     * @since 3.0.0
     */
    DEFAULT
}
