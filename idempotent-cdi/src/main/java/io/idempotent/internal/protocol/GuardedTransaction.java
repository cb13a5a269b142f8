// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.idempotent.TransactionLostException;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.store.ProvisionalClaim;
import io.idempotent.internal.protocol.store.TransactionGuard;
import io.idempotent.internal.protocol.store.TransactionGuard.Cleanup;
import io.idempotent.internal.protocol.store.TransactionGuard.Written;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the database has rolled back a transaction without telling the transaction manager. Some databases do so
 * after an error such as a deadlock, and then continue in a new transaction ({@link TransactionGuard#mayRestart}). This
 * class tracks the records that idempotent calls write in one transaction, and checks before the commit that those
 * writes are still there. Thread-safe.
 */
public final class GuardedTransaction {
    private static final String LOST =
            "the database rolled the call back after it had returned, as it does after a deadlock, so the rest of the caller's"
                    + " transaction is rolled back, too. If you catch such an SQLException, call setRollbackOnly()."
                    + " If a savepoint undid the call, the database offers no proof of that: suppress this check,"
                    + " but only if no code catches a deadlock and goes on";
    private static final String CHECK_FAILED =
            "the database reported an error before the commit, so the transaction is rolled back. Retry it.";
    private static final String UNDONE =
            "a savepoint or a deadlock has undone an earlier call with this key in the same transaction, which is"
                    + " rolled back. Retry the call in a new transaction.";

    private static final String LEFT_TO_OPERATOR =
            "a batch failed after DDL had committed a part of it. The items that had ended may have their effects, so"
                    + " their retries are rejected: check each, and decide about it in the console's list of failed"
                    + " calls. Run DDL in a transaction of its own, or set idempotent.sql.deferred-batch-completion"
                    + " to false";

    private final Transaction transaction;
    private final TransactionGuard guard;
    private final Queue<Attempt> claims = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean checksBeforeCommit = new AtomicBoolean();
    private final AtomicReference<@Nullable Attempt> firstCompleted = new AtomicReference<>();
    private final AtomicReference<@Nullable Hold> lastCompleted = new AtomicReference<>();
    private final Queue<Hold> unchecked = new ConcurrentLinkedQueue<>();
    private final Set<Attempt> deferred = ConcurrentHashMap.newKeySet();
    private final Map<Attempt, Hold> nextItems = new ConcurrentHashMap<>();

    private GuardedTransaction(Transaction transaction, TransactionGuard guard) {
        this.transaction = transaction;
        this.guard = guard;
    }

    /**
     * Returns the instance for the transaction, or empty if the call's store needs none or the transaction is not
     * active.
     */
    static Optional<GuardedTransaction> of(Transaction transaction, Call call) {
        return of(transaction, call.operation().store());
    }

    public static Optional<GuardedTransaction> of(Transaction transaction, IdempotencyStore store) {
        return TransactionGuard.of(store)
                .filter(guard -> guard.mayRestart() && transaction.isActive())
                .map(guard -> transaction
                        .get(guard)
                        .map(GuardedTransaction.class::cast)
                        .orElseGet(() -> {
                            GuardedTransaction guarded = new GuardedTransaction(transaction, guard);
                            transaction.put(guard, guarded);
                            return guarded;
                        }));
    }

    /**
     * Registers an attempt that has claimed its key in this transaction. DDL can commit the claim early. If the call
     * then never records its outcome, the leftover claim is cleaned up after the transaction has ended.
     */
    void claimed(Attempt attempt, PendingEnds ends, UnreleasedKeys unreleased) {
        boolean isFirst = claims.isEmpty();
        claims.add(attempt);
        if (isFirst) {
            transaction.onEnd(end -> cleanUpAfterEnd(end, ends, unreleased));
        }
    }

    public boolean commitsBeforeDdl() {
        return guard.commitsBeforeDdl();
    }

    /**
     * Notes that this item's outcome will be written at the end of its batch, so that {@code CommitPoint} does not
     * write it when the item ends.
     */
    public void defer(Attempt item) {
        deferred.add(item);
    }

    boolean isDeferred(Attempt attempt) {
        return deferred.contains(attempt);
    }

    /**
     * Notes that {@code next} runs directly after {@code item} in a batch, with no application code in between. A
     * rollback that undoes the record of {@code item} may then have happened while {@code next} ran, so the key of
     * {@code next} must be released as well.
     */
    public void follows(Attempt item, Attempt next) {
        nextItems.put(item, next.hold());
    }

    /**
     * Returns whether a rollback has erased the outcome of a call, although the row with which the call claimed its key
     * still exists. The row survives if a DDL statement committed it before the rollback, or if the rollback only went
     * back to a savepoint.
     */
    public boolean hasUndoneCompletion() {
        List<Hold> holds = List.copyOf(unchecked);
        if (holds.isEmpty()) {
            return false;
        }
        // The records are checked below. The next check need only repeat the newest of them, because a later rollback
        // that erases any of their outcomes also erases the newest outcome.
        unchecked.clear();
        unchecked.add(holds.get(holds.size() - 1));
        return guard.hasProvisional(holds);
    }

    private void cleanUpAfterEnd(Transaction.End end, PendingEnds ends, UnreleasedKeys unreleased) {
        if (end == Transaction.End.COMMITTED
                && claims.stream().allMatch(claim -> claim.completion().isPresent())) {
            return;
        }
        try {
            ends.execute(
                    claims.stream().map(claim -> claim.call().digest()).toList(), () -> releaseProvisional(unreleased));
        } catch (RejectedExecutionException stopping) {
            // The application is stopping, so the cleanup cannot run. If an unfinished claim is left in the database,
            // the next call with its key is rejected with a warning.
        }
    }

    private void releaseProvisional(UnreleasedKeys unreleased) {
        if (guard.releaseProvisional(claims.stream().map(this::prepareCleanup).toList())
                .isUnavailable()) {
            claims.forEach(claim -> releaseLater(guard, claim, List.of(prepareCleanup(claim)), unreleased));
        }
    }

    private Cleanup prepareCleanup(Attempt claim) {
        Warnings warnings = claim.warnings();
        if (isDeferred(claim) && claim.completion().flatMap(Completion::outcome).isPresent()) {
            // DDL has committed a part of the batch. It is unknown whether this item's writes were in that part, so its
            // key is not released, and an operator must decide.
            return new Cleanup(
                    claim.hold(), List.of(), () -> warnings.each(Message.BATCH_PARTLY_COMMITTED, LEFT_TO_OPERATOR));
        }
        // Release the key of the batch's next item, too. The rollback that undid this item happened while the next item
        // ran. If that item caught the exception and later DDL committed its record, it is wrongly recorded as done.
        List<Hold> released = Stream.concat(Stream.ofNullable(nextItems.get(claim)), Stream.of(claim.hold()))
                .toList();
        return new Cleanup(claim.hold(), released, () -> ProvisionalClaim.warn(warnings));
    }

    /**
     * Schedules retries of a failed cleanup of an unfinished claim. A claim has no lease, so no lease expiry would
     * release its key.
     */
    private static void releaseLater(
            TransactionGuard guard, Attempt claim, List<Cleanup> cleanup, UnreleasedKeys unreleased) {
        unreleased.add(
                claim,
                Optional.of(() -> guard.releaseProvisional(cleanup)),
                claim.call().definition().maximumHold());
    }

    /**
     * Registers a call that has been recorded as done in its caller's transaction, which continues after the call.
     * Before the commit, a check fails the transaction if the database has silently rolled the call back.
     *
     * <p>The check reads the records of the first and the last registered call. A rollback normally erases the first
     * record. If a DDL statement has committed that record, it survives, and only a later record can show the rollback.
     *
     * <p>The check is left out if all registered calls have claimed their keys in an XA branch.
     */
    public void completed(Attempt attempt) {
        unchecked.add(attempt.hold());
        firstCompleted.compareAndSet(null, attempt);
        lastCompleted.set(attempt.hold());
        if (!isInXaBranch(attempt) && !checksBeforeCommit.getAndSet(true)) {
            checkBeforeCommit(Objects.requireNonNull(firstCompleted.get()));
        }
    }

    /** Returns true only if the attempt has claimed its key in an XA branch, which cannot roll back unnoticed. */
    public boolean isInXaBranch(Attempt attempt) {
        return guard.isInXaBranch(attempt.hold());
    }

    private void checkBeforeCommit(Attempt attempt) {
        if (!attempt.warnings().isSuppressed(Message.ROLLED_BACK_BY_DATABASE)) {
            Optional<String> id = checked(attempt.call(), guard::transactionId);
            transaction.beforeCommit(() -> {
                if (checked(attempt.call(), () -> mayHaveRestarted(attempt.hold(), id))) {
                    attempt.warnings().each(Message.ROLLED_BACK_BY_DATABASE, LOST);
                    throw TransactionLostException.rolledBack(attempt.operationName(), LOST + ".", null);
                }
            });
        }
    }

    /**
     * Returns whether the database may have rolled back and silently continued in a new transaction. The sign of that
     * is a call whose recorded outcome is missing.
     *
     * <p>An outcome is also missing after a rollback to a savepoint, which is harmless. So a missing outcome is
     * tolerated if the transaction is provably still the same. Either its id is unchanged, or the outcome of its first
     * idempotent call is still present and uncommitted.
     */
    private boolean mayHaveRestarted(Hold first, Optional<String> id) {
        Hold last = Objects.requireNonNull(lastCompleted.get());
        List<Written> found = Stream.of(first, last).distinct().map(guard::find).toList();
        unchecked.removeAll(List.of(first, last));
        if (found.contains(Written.PROVISIONAL) || (!found.contains(Written.UNREACHABLE) && hasUndoneCompletion())) {
            return true;
        }
        return found.contains(Written.ABSENT)
                && id.filter(guard::isStillIn).isEmpty()
                && !(found.get(0) == Written.PRESENT && guard.isUncommitted(first));
    }

    /**
     * Rolls back and throws if the database has undone an earlier call with the same key in this transaction. Otherwise
     * the result of that undone call would be replayed. Unlike the other checks of this class, this one applies to
     * every database.
     */
    static void requireNotUndone(Transaction transaction, Attempt held) {
        if (held.state().key() != AttemptState.Ownership.CLAIMED
                || held.completion().isEmpty()) {
            return;
        }
        CommitPoint.orRollBack(
                transaction,
                () -> TransactionGuard.of(held.call().operation().store()).ifPresent(guard -> {
                    if (checked(held.call(), () -> guard.find(held.hold())) == Written.ABSENT) {
                        throw TransactionLostException.rolledBack(held.operationName(), UNDONE, null);
                    }
                }));
    }

    public static <T> T checked(Call call, Supplier<T> check) {
        try {
            return check.get();
        } catch (IllegalStateException failure) {
            throw TransactionLostException.rolledBack(call.operation().name(), CHECK_FAILED, failure);
        }
    }
}
