// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

/**
 * Finds out whether an attempt took effect after its outcome became unknown, for example by asking the payment
 * provider. Such an attempt is <em>in doubt</em>. An application provides one bean, with the qualifier
 * {@link io.idempotent.Reconciles}, for each operation with {@link io.idempotent.Recovery#RECONCILE}.
 *
 * <p>The library calls the reconciler in the background, on one node at a time, and only for attempts that can no
 * longer complete. The call has its own request context and no transaction. The reconciler can be called more than once
 * for one attempt, so it must be idempotent. An exception counts as {@link Verdict#unknown}. Implementations must be
 * thread-safe, and should set a timeout on their clients, because a node reconciles only one attempt of an operation at
 * a time.
 *
 * <p>If an attempt is in doubt, the method's own transaction was rolled back, even if the external side effect
 * happened. The reconciler then has two options. It can write the missing data itself, idempotently and in its own
 * transaction, and return {@link Verdict#happened}; nothing else will write it afterwards. Or it can return
 * {@link Verdict#didNotHappen}, so that the next call runs again with the same
 * {@link DoubtfulAttempt#childKey(String) child key}. That second option is safe only if the remote system still
 * deduplicates by that key, and the data stays missing until somebody retries.
 *
 * <p>A call whose transaction commits despite an exception is never reconciled. With {@code RECONCILE}, a call that
 * would join its caller's transaction is rejected, because that caller's rollback would remove the call's record.
 */
@FunctionalInterface
public interface Reconciler {

    /**
     * Finds out whether an attempt took effect.
     *
     * @param attempt the attempt in doubt
     * @return the verdict on whether the attempt took effect
     * @throws Exception if the outcome cannot be determined now; the library calls the reconciler again later
     */
    Verdict reconcile(DoubtfulAttempt attempt) throws Exception;
}
