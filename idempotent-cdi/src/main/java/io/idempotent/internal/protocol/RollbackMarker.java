// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.idempotent.TransactionLostException;
import io.idempotent.internal.protocol.store.DatabaseStore;
import io.idempotent.internal.protocol.store.TransactionGuard;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Transition;

/**
 * A temporary row that shows whether the database has rolled back the transaction of a reserved call, and has silently
 * continued in a new one ({@link TransactionGuard#mayRestart}). A claim shows that by the loss of its own row, but a
 * reservation has committed earlier. So the marker is inserted before the method, and deleted at its commit point.
 *
 * <p>A savepoint would be cheaper, but DDL removes it as a deadlock does. A mark in the reserved row would lock that
 * row, so that no other node could take the key over from a frozen one.
 */
final class RollbackMarker {
    private static final String LOST =
            "the database rolled the method's transaction back while it ran, as it does after a deadlock, so its later"
                    + " writes are rolled back, too. Rethrow such an SQLException";

    private final Attempt attempt;
    private final TransactionGuard guard;
    private final Owner row;
    private final AtomicBoolean isRemoved = new AtomicBoolean();

    private RollbackMarker(Attempt attempt, TransactionGuard guard, Owner row) {
        this.attempt = attempt;
        this.guard = guard;
        this.row = row;
    }

    /** Inserts the attempt's marker, if its record is in a database that needs one. */
    static void insert(Attempt attempt, Transaction transaction) {
        DatabaseStore.ifOpen(attempt.call().operation().store())
                .filter(database -> database.guard().mayRestart())
                .filter(any -> !attempt.warnings().isSuppressed(Message.ROLLED_BACK_BY_DATABASE))
                .ifPresent(database -> insert(attempt, transaction, database));
    }

    private static void insert(Attempt attempt, Transaction transaction, DatabaseStore database) {
        TransactionGuard guard = database.guard();
        if (GuardedTransaction.checked(attempt.call(), guard::isInXaBranch)) {
            return;
        }
        Owner row = Owner.fresh();
        CommitPoint.requireApplied(attempt, guard.mark(row));
        RollbackMarker marker = new RollbackMarker(attempt, guard, row);
        transaction.put(keyOf(attempt), marker);
        if (database.canWriteDuringCommit()) {
            // A method that commits the transaction itself reaches no commit point in it.
            transaction.beforeCommit(marker::remove);
        }
    }

    /** Deletes the attempt's marker, if it has one in this transaction. Throws if a rollback has taken it. */
    static void remove(Attempt attempt, Transaction transaction) {
        transaction.get(keyOf(attempt)).map(RollbackMarker.class::cast).ifPresent(RollbackMarker::remove);
    }

    private void remove() {
        if (isRemoved.getAndSet(true)) {
            return;
        }
        Transition reply = guard.unmark(row);
        if (reply == Transition.NOT_OWNER) {
            attempt.warnings().each(Message.ROLLED_BACK_BY_DATABASE, LOST);
            throw TransactionLostException.rolledBack(attempt.operationName(), LOST + ".", null);
        }
        CommitPoint.requireApplied(attempt, reply);
    }

    private static Object keyOf(Attempt attempt) {
        return List.of(RollbackMarker.class, attempt);
    }
}
