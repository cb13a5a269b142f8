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

import io.idempotent.internal.protocol.Transaction;
import io.idempotent.internal.protocol.Transaction.End;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;

/**
 * Adapts a JTA transaction to the library's {@link Transaction} interface. It stores nothing per thread, because a
 * transaction may end on another thread. Thread-safe.
 *
 * @param registry the container's registry, which gives access to the calling thread's transaction
 * @param key the object by which the registry identifies this transaction
 */
public record JtaTransaction(TransactionSynchronizationRegistry registry, Object key) implements Transaction {

    /**
     * Returns a supplier of the calling thread's transaction in the given registry. It supplies empty if the thread has
     * no transaction.
     */
    static Supplier<Optional<Transaction>> in(TransactionSynchronizationRegistry registry) {
        return () -> isNone(registry.getTransactionStatus())
                ? Optional.empty()
                : Optional.ofNullable(registry.getTransactionKey()).map(key -> new JtaTransaction(registry, key));
    }

    static BooleanSupplier afterCommit(TransactionSynchronizationRegistry registry) {
        return () -> registry.getTransactionStatus() == Status.STATUS_COMMITTED;
    }

    /**
     * Returns whether a JTA status means that the thread has no transaction. A committed transaction counts as no
     * transaction, although its completion callbacks still see it. A transaction that a timeout has rolled back does
     * count as a transaction: it stays with its thread until the thread ends it, and work that joins it is lost.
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

    /**
     * Returns whether the calling thread is in this transaction, even if the transaction is marked for rollback or has
     * rolled back.
     */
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
            // A timeout has just rolled the transaction back, so there is no need to mark it for rollback.
            logEndedMeanwhile(ended);
        }
    }

    private static void logEndedMeanwhile(RuntimeException rejection) {
        System.getLogger("io.idempotent")
                .log(Level.DEBUG, "A transaction ended while it was being joined", redact(rejection));
    }

    /**
     * Returns a substitute exception with only the class name and stack trace of the failure. A transaction manager
     * attaches database errors, whose messages can quote a key.
     */
    private static Exception redact(RuntimeException failure) {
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
            register(registry, () -> {}, once);
        } catch (RuntimeException rejected) {
            // The JTA synchronization could not be registered, because the transaction has just ended or can only roll
            // back. No callback will come, so report the transaction's end to the receiver here.
            logEndedMeanwhile(rejected);
            once.accept(isPresent() && !isActive() ? End.ROLLED_BACK : End.UNKNOWN);
        }
    }

    /**
     * Notifies a receiver that the transaction has ended. An exception from the receiver is logged, and does not reach
     * the transaction manager.
     */
    private static void report(Consumer<End> receiver, End end) {
        try {
            receiver.accept(end);
        } catch (RuntimeException defect) {
            Warnings.log(
                    new Problem(
                            Message.OUTCOME_NOT_RECORDED,
                            "transaction",
                            "a completion callback failed; please report this"),
                    redact(defect));
        }
    }

    @Override
    public void beforeCommit(Runnable step) {
        onCommitAttempt(() -> {
            if (!hasFailed()) {
                step.run();
            }
        });
    }

    /** Payara and GlassFish mark the transaction after a failed callback, and still run the interposed callbacks. */
    private boolean hasFailed() {
        try {
            return registry.getTransactionStatus() == Status.STATUS_MARKED_ROLLBACK;
        } catch (RuntimeException undeployed) {
            // WildFly's registry is a bean, which fails after an undeployment. WildFly runs no callback after a failed
            // one, so nothing has failed yet.
            return false;
        }
    }

    @Override
    public void lastBeforeCommit(Runnable step) {
        beforeCommit(() -> {
            try {
                beforeCommit(step);
            } catch (RuntimeException tooLate) {
                // The transaction manager accepts no further callback, or the registry has been undeployed. So this is
                // the last moment for the step.
                step.run();
            }
        });
    }

    @Override
    public void onCommitAttempt(Runnable listener) {
        // The listener need not learn of the transaction's end, so it needs no second callback for that.
        register(
                registry instanceof NotifyingRegistry notifying ? notifying.registry() : registry, listener, end -> {});
    }

    private static void register(
            TransactionSynchronizationRegistry registry, Runnable beforeCommit, Consumer<End> atEnd) {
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
            // The transaction has rolled back and dropped its resources, although the thread is still in it.
            logEndedMeanwhile(ended);
            return Optional.empty();
        }
    }
}
