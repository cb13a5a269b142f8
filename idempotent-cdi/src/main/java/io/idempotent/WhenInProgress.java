// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

/** What a duplicate gets while the first call with its key still runs. */
public enum WhenInProgress {
    /**
     * It is rejected at once with {@link OperationInProgressException}. A request with a header key may
     * {@linkplain Idempotent#whenInProgress() wait first}.
     */
    REJECT,
    /**
     * It waits up to {@link Idempotent#waitLimit()} for the first call to finish, and is then treated as a later
     * duplicate. It is rejected as under {@link #REJECT} if the limit is reached, too many calls are waiting, its
     * thread is interrupted, or it runs in a transaction, which must not wait for another.
     */
    WAIT,

    /**
     * It returns at once, as if it had nothing to do: for jobs that several nodes begin at the same time. Only for
     * methods that return nothing or an {@code Optional}, which is then empty. Not for requests over HTTP: the caller does
     * not learn whether the first call will succeed.
     */
    SKIP
}
