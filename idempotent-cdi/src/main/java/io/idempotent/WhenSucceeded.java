// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

/** Selects what happens to a duplicate after the first call with the same key has succeeded. */
public enum WhenSucceeded {
    /** The duplicate gets the stored result of the first call, and the method does not run. */
    REPLAY,
    /** The duplicate is rejected with {@link AlreadySucceededException}. Use this to report a double submission. */
    REJECT,
    /**
     * A success releases the key, so the next call runs the method again. The key then only acts as a lock against
     * concurrent runs. A lock that joins its caller's transaction needs the isolation level READ COMMITTED, and
     * otherwise throws {@link InvalidOperationException}.
     */
    RUN_AGAIN
}
