// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tx;

import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.Warnings;
import io.idempotent.internal.state.Transaction;
import io.idempotent.internal.state.Transaction.End;

/**
 * A transaction of the container. Keeps nothing per thread, since it may end on another one. Thread-safe.
 *
 * @param registry the container's, which knows the transaction of the calling thread
 * @param key what the container knows the transaction by
 */
public record JtaTransaction(TransactionSynchronizationRegistry registry, Object key) implements Transaction {

    /** The transactions that a registry knows. */
    static Supplier<Optional<Transaction>> in(TransactionSynchronizationRegistry registry) {
        return () -> isNone(registry.getTransactionStatus())
                ? Optional.empty()
                : Optional.ofNullable(registry.getTransactionKey()).map(key -> new JtaTransaction(registry, key));
    }

    static BooleanSupplier afterCommit(TransactionSynchronizationRegistry registry) {
        return () -> registry.getTransactionStatus() == Status.STATUS_COMMITTED;
    }

    /**
     * A transaction that a timeout rolled back stays with its thread until the thread ends it, too: what joins it is lost.
     * One that has committed is still there for those who wait for its end, and they are in none.
     */
    private static boolean isNone(int status) {
        return status == Status.STATUS_NO_TRANSACTION || status == Status.STATUS_COMMITTED;
    }

    @Override
    public boolean isActive() {
        return key.equals(registry.getTransactionKey()) && registry.getTransactionStatus() == Status.STATUS_ACTIVE;
    }

    @Override
    public boolean isRolledBack() {
        int status = registry.getTransactionStatus();
        return (status == Status.STATUS_ROLLING_BACK || status == Status.STATUS_ROLLEDBACK) && isPresent();
    }

    /** Whether the calling thread is in it; it may be one that can only roll back, or has. */
    private boolean isPresent() {
        return key.equals(registry.getTransactionKey())
                && switch (registry.getTransactionStatus()) {
                    case Status.STATUS_ACTIVE,
                            Status.STATUS_MARKED_ROLLBACK,
                            Status.STATUS_ROLLING_BACK,
                            Status.STATUS_ROLLEDBACK -> true;
                    default -> false;
                };
    }

    @Override
    public void setRollbackOnly() {
        if (isActive()) {
            markUnlessEnded();
        }
    }

    private void markUnlessEnded() {
        try {
            registry.setRollbackOnly();
        } catch (IllegalStateException ended) {
            // A timeout ended it since we looked, which is what was asked for.
            endedMeanwhile(ended);
        }
    }

    private static void endedMeanwhile(RuntimeException rejection) {
        System.getLogger("io.idempotent")
                .log(Level.DEBUG, "A transaction ended while it was being joined", redacted(rejection));
    }

    /** By its class and stack trace only: a transaction manager attaches database errors, which can quote a key. */
    private static Exception redacted(RuntimeException failure) {
        Exception standIn = new Exception(failure.getClass().getName());
        standIn.setStackTrace(failure.getStackTrace());
        return standIn;
    }

    @Override
    public void onEnd(Consumer<End> receiver) {
        AtomicBoolean isNotified = new AtomicBoolean();
        Consumer<End> once = end -> {
            if (isNotified.compareAndSet(false, true)) {
                report(receiver, end);
            }
        };
        if (!isPresent()) {
            once.accept(End.UNKNOWN);
            return;
        }
        try {
            register(() -> {}, once);
        } catch (RuntimeException rejected) {
            // It ended since we looked, or can only roll back: no callback will report its end.
            endedMeanwhile(rejected);
            once.accept(isPresent() && !isActive() ? End.ROLLED_BACK : End.UNKNOWN);
        }
    }

    /** Nothing that a receiver throws reaches the transaction manager. */
    private static void report(Consumer<End> receiver, End end) {
        try {
            receiver.accept(end);
        } catch (RuntimeException defect) {
            Warnings.log(
                    new Problem(
                            Message.OUTCOME_NOT_RECORDED,
                            "transaction",
                            "a completion callback failed; please report this"),
                    redacted(defect));
        }
    }

    @Override
    public void beforeCommit(Runnable step) {
        register(step, end -> {});
    }

    private void register(Runnable beforeCommit, Consumer<End> atEnd) {
        registry.registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {
                beforeCommit.run();
            }

            @Override
            public void afterCompletion(int status) {
                atEnd.accept(
                        switch (status) {
                            case Status.STATUS_COMMITTED -> End.COMMITTED;
                            case Status.STATUS_ROLLEDBACK -> End.ROLLED_BACK;
                            default -> End.UNKNOWN;
                        });
            }
        });
    }

    @Override
    public void put(Object name, Object value) {
        registry.putResource(name, value);
    }

    @Override
    public Optional<Object> get(Object name) {
        try {
            return isPresent() ? Optional.ofNullable(registry.getResource(name)) : Optional.empty();
        } catch (IllegalStateException ended) {
            // It has rolled back, though the thread is still in it, and keeps nothing any more.
            endedMeanwhile(ended);
            return Optional.empty();
        }
    }
}
