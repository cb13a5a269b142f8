// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.idempotent.TransactionLostException;
import io.idempotent.internal.support.settings.Message;

/**
 * Collects the idempotent calls that run in the transaction of a JAX-RS resource method. Such a call may return an HTTP
 * error status for which the library rolls that transaction back. The call then throws no exception. Instead,
 * {@link #beforeSuccess} prevents the resource method from reporting a success to its client. Thread-safe.
 */
public final class JoinedCalls {
    private final Queue<Attempt> attempts = new ConcurrentLinkedQueue<>();
    private final Queue<CommitCheck> commits = new ConcurrentLinkedQueue<>();
    private final boolean isTransactionKnown;

    /** Creates the collection for a request whose transaction is not known yet. */
    public JoinedCalls() {
        this(false);
    }

    private JoinedCalls(boolean isTransactionKnown) {
        this.isTransactionKnown = isTransactionKnown;
    }

    /**
     * Returns the collection for the resource method's transaction. It takes over the calls that have already joined
     * that transaction, for example from an interceptor of an EJB. It also keeps an earlier call that has rolled back
     * another transaction without an exception.
     */
    public JoinedCalls in(Optional<Transaction> transaction) {
        JoinedCalls joined = new JoinedCalls(true);
        attempts.stream()
                .filter(attempt -> transaction.filter(attempt.state()::isIn).isPresent()
                        || (!isTransactionKnown && hasRolledBackCaller(attempt)))
                .forEach(joined.attempts::add);
        joined.commits.addAll(commits);
        return joined;
    }

    /** Makes {@link #beforeSuccess} check that the attempt's own transaction has really committed. */
    void checkCommit(Attempt attempt, OutcomeRecorder recorder) {
        CommitCheck check = new CommitCheck(recorder, Optional.empty());
        attempt.checkedBy(check);
        commits.add(check);
    }

    /**
     * Adds an attempt before its method runs. The transaction stays unknown if the resource has not got the library's
     * interceptor, like a class without a scope on Payara. Any transaction may then be that of the resource method.
     *
     * @param isApartFromOuterCall whether an enclosing idempotent call runs in another transaction, and so could be
     *     recorded as done despite a rollback
     */
    void add(Attempt attempt, boolean isApartFromOuterCall) {
        if (!isTransactionKnown) {
            if (isApartFromOuterCall) {
                return;
            }
            List<Attempt> retried = attempts.stream()
                    .filter(earlier -> mayRetry(attempt, earlier))
                    .toList();
            retried.forEach(this::warnIfUnobserved);
            attempts.removeAll(retried);
        }
        attempt.report(AttemptState::calledByResource);
        attempts.add(attempt);
    }

    /** A rollback for an error status threw no exception, so only a call with the same key makes up for it. */
    private static boolean mayRetry(Attempt attempt, Attempt earlier) {
        return hasRolledBackCaller(earlier)
                ? earlier.call().digest().equals(attempt.call().digest())
                : earlier.operationName().equals(attempt.operationName());
    }

    /** Warns if the attempt was rolled back in a transaction that may or may not be the resource method's. */
    private void warnIfUnobserved(Attempt attempt) {
        if (!isTransactionKnown
                && !attempt.warnings().isSuppressed(Message.SUCCESS_AFTER_ROLLBACK)
                && (hasRolledBackCaller(attempt) || CompletionPolicy.isUndoneByCaller(attempt.state()))) {
            attempt.warnings()
                    .each(
                            Message.RESOURCE_NOT_OBSERVED,
                            "a call was rolled back, and the library cannot see the resource method's transaction. So the"
                                    + " response may not show what has committed. Give the resource class a scope such as"
                                    + " @RequestScoped, and make neither the class nor the method final");
        }
    }

    private static boolean hasRolledBackCaller(Attempt attempt) {
        return attempt.policy().hasRolledBackCaller(attempt.state());
    }

    /**
     * Checks the idempotent calls that ran in the resource method's transaction, just before the HTTP request responds
     * with a success status.
     *
     * @param isRollbackReported whether an exception of the resource method or its commit reports any rollback
     * @throws TransactionLostException if the transaction was rolled back, and the success status would hide that from
     *     the client
     */
    public void beforeSuccess(boolean isRollbackReported) {
        List<Attempt> joined = List.copyOf(attempts);
        attempts.clear();
        commits.forEach(CommitCheck::run);
        for (Attempt attempt : joined) {
            warnIfUnobserved(attempt);
            if (hasRolledBackCaller(attempt)) {
                throw new TransactionLostException(
                        attempt.operationName(),
                        "the method returned an error status, which rolled back its caller's transaction, but the resource"
                                + " method responded with a success. Pass the status on, or give the method REQUIRES_NEW.",
                        null);
            }
            if (!isRollbackReported && CompletionPolicy.isUndoneByCaller(attempt.state())) {
                reportUndoneSuccess(attempt);
            }
        }
    }

    /**
     * Fails a request that responds with a success although its call was rolled back. An application that intends
     * that, for example in a dry run, suppresses the message.
     */
    private void reportUndoneSuccess(Attempt attempt) {
        if (attempt.warnings().isSuppressed(Message.SUCCESS_AFTER_ROLLBACK)) {
            return;
        }
        attempt.warnings()
                .once(
                        Message.SUCCESS_AFTER_ROLLBACK,
                        "a resource method responded with a success, although the transaction of this call rolled back"
                                + " afterwards, for example after a timeout or a caught exception."
                                + " Its client gets 503 instead. Suppress this check if the rollback is intended; the"
                                + " client then gets the success");
        throw new TransactionLostException(
                attempt.operationName(), "its caller's transaction rolled back after the method had returned.", null);
    }
}
