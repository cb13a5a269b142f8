// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

/**
 * Selects what happens if it is unknown whether a call took effect, because its server died or the reply to its commit
 * was lost.
 */
public enum Recovery {
    /**
     * No recovery is chosen. A transactional method needs none: if its record is unfinished when the lease expires, its
     * writes did not commit, so the next call can safely run.
     */
    UNSPECIFIED,
    /**
     * The method is safe to run again. When the lease has expired, the next call takes the key over and runs the
     * method.
     *
     * <p>If a method without a transaction throws, its key is released at once. After a timeout or a cancellation the
     * work may still be running, so the key stays locked until the lease expires. But a connect, pool or SQL timeout
     * proves that nothing is running, and so releases the key at once. If you wrap such an exception in your own, keep
     * it as the cause. Declare an exception that is only named like a timeout with {@link NotATimeout}.
     */
    RETRY,
    /**
     * The operation's {@code Reconciler} bean finds out whether the call took effect. Use this for side effects that no
     * rollback undoes, such as a charge at a payment provider. If the lease expires, or the method fails after it has
     * started, the call is <em>in doubt</em> until the reconciler returns a verdict. Annotate the reconciler with
     * {@link Reconciles}.
     */
    RECONCILE
}
