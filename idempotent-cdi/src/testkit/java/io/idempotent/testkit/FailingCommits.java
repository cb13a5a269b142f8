// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.internal.protocol.CallListener;
import io.idempotent.internal.protocol.Transaction;
import io.idempotent.internal.protocol.operation.Call;
import org.jspecify.annotations.Nullable;

/**
 * Fails the commit of each operation in the first two deliveries that reach it. As after a crash, all later idempotent
 * calls of such a delivery fail, too. Otherwise a retry within it would leave no two failures to compare. Thread-safe.
 */
final class FailingCommits implements CallListener {
    private static final int FAILURES = 2;
    private static final long PAUSE_MILLIS = 200;

    /** A caller that still retries after this time gets its commit, which is the only sure way to stop it. */
    private static final Duration LONGEST_RETRYING = Duration.ofSeconds(10);

    private final Consumer<Call> beforeMethod;

    // This object's lock guards the following fields.
    private final OwnCalls calls;
    private final Map<String, Integer> failures = new HashMap<>();

    /** The operations that have been failed, and that a retry has yet to complete. */
    private final Set<String> unfinished = new TreeSet<>();

    private Progress delivery = new Progress();
    private boolean hasStopped;

    /** What has happened so far in one delivery. */
    private static final class Progress {
        final Set<String> delayed = new HashSet<>();

        @Nullable
        String failedOperation;

        long failedAt;
        boolean hasReconciler;

        @Nullable
        Refusal rejection;

        @Nullable
        String whyUntestable;
    }

    private static final class InjectedFailure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        InjectedFailure() {
            super("Retries.assertSafe fails this commit on purpose", null, true, false);
        }
    }

    FailingCommits(OwnCalls calls, Consumer<Call> beforeMethod) {
        this.calls = calls;
        this.beforeMethod = beforeMethod;
    }

    synchronized void beginDelivery() {
        delivery = new Progress();
        calls.beginDelivery();
    }

    synchronized Delivery endDelivery(Optional<Throwable> thrown) {
        calls.endDelivery();
        if (delivery.whyUntestable != null) {
            throw new UntestableCallError(delivery.whyUntestable);
        }
        if (delivery.failedOperation != null && delivery.hasReconciler) {
            // The reconciler may complete the method and its callees, so that no retry has to.
            unfinished.clear();
        }
        return new Delivery(
                Optional.ofNullable(delivery.failedOperation), Optional.ofNullable(delivery.rejection), thrown);
    }

    /** Lets all commits succeed, also those of transactions that are still open. */
    synchronized void stopFailing() {
        hasStopped = true;
    }

    synchronized List<String> listUnfinished() {
        return List.copyOf(unfinished);
    }

    synchronized void requireOwnRequest() {
        calls.requireOwnRequest();
    }

    synchronized String explainNoFailure() {
        return calls.explainNoFailure();
    }

    @Override
    public synchronized void onArrival(Call call) {
        if (calls.adopt(call) && call.operation().isAsync()) {
            giveUp("'" + call.operation().name() + "' is asynchronous, so its work has no commit that the kit could"
                    + " fail. Test its duplicates with Deliveries.assertOnce.");
        }
    }

    @Override
    public synchronized void onRejection(Call call, IdempotencyException rejection) {
        if (calls.adopt(call)) {
            delivery.rejection = rejection.refusal();
        }
    }

    @Override
    public Callable<? extends @Nullable Object> wrapMethod(
            Call call, Supplier<Optional<Transaction>> transactions, Callable<? extends @Nullable Object> method) {
        if (!beginMethod(call)) {
            return method;
        }
        beforeMethod.accept(call);
        return () -> run(call, transactions.get(), method);
    }

    private synchronized boolean beginMethod(Call call) {
        if (!calls.adopt(call) || hasStopped) {
            return false;
        }
        String operation = call.operation().name();
        if (call.operation().reconciles()) {
            delivery.hasReconciler = true;
        }
        if (failures.containsKey(operation)) {
            unfinished.add(operation);
        }
        return true;
    }

    private @Nullable Object run(Call call, Optional<Transaction> current, Callable<? extends @Nullable Object> method)
            throws Exception {
        if (current.isEmpty()) {
            Object result = method.call();
            try {
                commit(call);
            } finally {
                // No failure undoes this method's work, so its caller may see that it needs no retry.
                finish(call);
            }
            return result;
        }
        Transaction transaction = current.get();
        transaction.onEnd(end -> {
            if (end == Transaction.End.COMMITTED) {
                finish(call);
            }
        });
        if (!transaction.isActive() || transaction.get(this).isPresent()) {
            return method.call();
        }
        // The first call in a transaction stands for all calls that join it.
        transaction.put(this, call);
        try {
            return method.call();
        } finally {
            if (transaction.isActive()) {
                transaction.beforeCommit(() -> commit(call));
            }
        }
    }

    private void commit(Call call) {
        if (isFirstCommitOf(call.operation().name())) {
            pause();
        }
        failIfDue(call);
    }

    private synchronized boolean isFirstCommitOf(String operation) {
        return delivery.delayed.add(operation);
    }

    private synchronized void failIfDue(Call call) {
        String operation = call.operation().name();
        if (hasStopped) {
            return;
        }
        if (delivery.failedOperation == null) {
            if (failures.merge(operation, 1, Integer::sum) > FAILURES) {
                return;
            }
            delivery.failedOperation = operation;
            delivery.failedAt = System.nanoTime();
            unfinished.add(operation);
        } else if (System.nanoTime() - delivery.failedAt > LONGEST_RETRYING.toNanos()) {
            giveUp("it still retries '" + operation + "' by itself after " + LONGEST_RETRYING.toSeconds()
                    + " seconds. Pass a call that tries once.");
            return;
        }
        throw new InjectedFailure();
    }

    private synchronized void finish(Call call) {
        unfinished.remove(call.operation().name());
    }

    private void giveUp(String reason) {
        delivery.whyUntestable = reason;
        stopFailing();
    }

    /** Gives other threads the time to do the work that the method has started. */
    static void pause() {
        try {
            Thread.sleep(PAUSE_MILLIS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Retries.assertSafe was interrupted", interrupted);
        }
    }
}
