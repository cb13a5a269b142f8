// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * Represents one of the application's transactions without depending on Jakarta Transactions. An instance is valid on
 * any thread until the transaction ends.
 *
 * <p>The library gets an instance for the calling thread's transaction. That transaction has not committed, but it may
 * be marked for rollback or already rolled back.
 */
public interface Transaction {
    /** Returns whether the calling thread is in this transaction, and the transaction can still commit. */
    boolean isActive();

    /**
     * Returns whether the calling thread is still in this transaction although its rollback has begun, for example
     * after a timeout.
     */
    default boolean isRolledBack() {
        return false;
    }

    /** Marks the calling thread's transaction for rollback. Does nothing if the transaction has already ended. */
    void setRollbackOnly();

    /**
     * Registers a callback for the end of the transaction. The callback may run on another thread, must do no
     * transactional work, and must not throw.
     *
     * @param receiver the callback, which is called once
     */
    void onEnd(Consumer<End> receiver);

    /**
     * Registers a step that runs just before the commit, after all callbacks that were registered earlier, such as the
     * one in which JPA flushes its entities. If the step throws, the transaction rolls back.
     *
     * <p>The step does not run if an earlier callback has failed and so marked the transaction for rollback,
     * because its own exception could hide that failure.
     *
     * @param step the work to run as a part of the transaction
     */
    void beforeCommit(Runnable step);

    /**
     * Registers a step like {@link #beforeCommit}, which also follows the callbacks that are registered later. JPA
     * registers its flush only when the transaction first uses it.
     */
    default void lastBeforeCommit(Runnable step) {
        beforeCommit(step);
    }

    /**
     * Registers a listener that learns that a commit was attempted. Unlike a step of {@link #beforeCommit}, it also runs
     * after a failed callback, if the runtime continues then. It must not throw.
     */
    default void onCommitAttempt(Runnable listener) {
        beforeCommit(listener);
    }

    /** Returns the object by which the runtime identifies the transaction. */
    default Object key() {
        return this;
    }

    /**
     * Attaches an object to the transaction.
     *
     * @param key the key under which {@link #get} finds the object
     * @param value the object
     */
    void put(Object key, Object value);

    /**
     * Returns an object that {@link #put} has attached to the transaction.
     *
     * @param key the key that was passed to {@link #put}
     * @return the object, if there is one
     */
    Optional<Object> get(Object key);

    /** Describes how a transaction ended, as far as the transaction manager knows. */
    enum End {
        /** There was no transaction. */
        NONE,
        /** The transaction committed. */
        COMMITTED,
        /**
         * The transaction manager reports a rollback. If the commit itself failed, this report can be wrong, and the
         * database may have committed.
         */
        ROLLED_BACK,
        /** The transaction manager does not know whether the transaction committed. */
        UNKNOWN
    }
}
