// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.state;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * One of the application's transactions, as the protocol must know it. Valid on any thread, until it ends. The protocol is notified
 * of the one that the calling thread is in: one that has not committed, and that may only be able to roll back, or has.
 */
public interface Transaction {
    /** Whether the calling thread is in this transaction, and it may commit. */
    boolean isActive();

    /** Returns whether the calling thread is still in it, although its rollback has begun, as after a timeout. */
    default boolean isRolledBack() {
        return false;
    }

    /** Makes the calling thread's transaction unable to commit; does nothing if it has ended already. */
    void setRollbackOnly();

    /**
     * Asks to be notified when the transaction has ended, possibly on another thread. The receiver must do no
     * transactional work and must not throw.
     *
     * @param receiver is called once
     */
    void onEnd(Consumer<End> receiver);

    /**
     * Asks to be called on the way to a commit, after everything that has asked before: JPA writes entities then. A
     * step that throws makes the transaction roll back.
     *
     * @param step what to do as a part of the transaction
     */
    void beforeCommit(Runnable step);

    /**
     * Stores an object with the transaction.
     *
     * @param key its name
     * @param value the object
     */
    void put(Object key, Object value);

    /**
     * An object that {@link #put} stored.
     *
     * @param key its name
     * @return the object, if there is one
     */
    Optional<Object> get(Object key);

    /** How a transaction ended, as far as the transaction manager knows. */
    enum End {
        /** There was none. */
        NONE,
        /** It committed. */
        COMMITTED,
        /** The manager reports a rollback; at commit time this can be a guess. */
        ROLLED_BACK,
        /** The manager does not know. */
        UNKNOWN
    }
}
