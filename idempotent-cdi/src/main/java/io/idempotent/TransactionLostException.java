// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import org.jspecify.annotations.Nullable;

/**
 * The call's transaction cannot commit, or did not. It was marked rollback-only, for example by an inner call whose
 * exception was caught, or it had already ended, usually by a timeout. A method that has not started does not run. If
 * the method has returned, its result is withheld, because its changes are lost. Nothing was recorded as done: retry
 * the whole transaction.
 *
 * <p>{@link #refusal()} is {@link Refusal#UNAVAILABLE} if the method did not run, or if a database error has rolled it
 * back. It is {@link Refusal#OUTCOME_UNKNOWN} if the method returned and the application or a timeout prevented the
 * commit, or if the transaction may have committed. If it has, the retry is a duplicate. Both refusals have the HTTP
 * status 503.
 */
public final class TransactionLostException extends IdempotencyException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception for a method that has returned.
     *
     * @param operation the operation's name
     */
    public TransactionLostException(String operation) {
        super(
                Refusal.OUTCOME_UNKNOWN,
                operation,
                "the method returned, but its transaction did not commit (marked rollback-only, or timed out?). Nothing"
                        + " was recorded as completed; retry with the same key.",
                null);
    }

    /**
     * Creates the exception for a call that may have had an effect, with {@link Refusal#OUTCOME_UNKNOWN}.
     *
     * @param operation the operation's name
     * @param problem what is wrong with the caller's transaction
     * @param cause the underlying failure, or null
     */
    public TransactionLostException(String operation, String problem, @Nullable Throwable cause) {
        this(Refusal.OUTCOME_UNKNOWN, operation, problem, cause);
    }

    private TransactionLostException(Refusal refusal, String operation, String problem, @Nullable Throwable cause) {
        super(refusal, operation, problem + " Retry the whole transaction.", cause);
    }

    /**
     * Creates the exception for a call whose outcome is known: its method did not run, or a database error has rolled it back.
     *
     * @param operation the operation's name
     * @param problem why the transaction cannot commit
     * @param cause the underlying failure, or null
     * @return an exception with {@link Refusal#UNAVAILABLE}
     */
    public static TransactionLostException rolledBack(String operation, String problem, @Nullable Throwable cause) {
        return new TransactionLostException(Refusal.UNAVAILABLE, operation, problem, cause);
    }
}
