// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.call;

import java.util.Optional;
import java.util.function.Supplier;

import io.idempotent.WhenInProgress;
import io.idempotent.internal.protocol.attempt.GuardedTransaction;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.store.InPlaceClaims;
import io.idempotent.internal.protocol.store.RecordWatch;
import io.idempotent.internal.protocol.store.Replies;
import io.idempotent.internal.protocol.store.Sighting;
import io.idempotent.internal.protocol.store.Sighting.OldRow;
import io.idempotent.internal.protocol.store.SnapshotRule;
import io.idempotent.internal.protocol.store.StaleSnapshotException;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;

/**
 * Claims the key of a lock in the caller's transaction. That transaction may read from a snapshot, which must neither
 * hide that the lock is free, nor let the method overwrite what the previous holder has written. Thread-safe.
 *
 * <p>A lock under {@code WAIT} enters through {@link #claimToWait}, which avoids beginning a snapshot. A lock under
 * {@code SKIP} or {@code REJECT} makes an ordinary claim, and {@link #verify} then checks a negative reply.
 */
final class LockClaims {
    /** The advice for a call that the library, and not the database, has stopped because of its snapshot. */
    static final String REMEDY = "Use READ COMMITTED. Otherwise take only one lock in a transaction, before it reads,"
            + " and keep a connection of the pool free for the library. If the method reads its data with FOR UPDATE,"
            + " see docs/tasks/locks.md#what-the-work-reads";

    /** How often a call reads a key whose row other calls keep replacing. */
    private static final int ROUNDS = 3;

    private final RecordReads reads;

    LockClaims(RecordReads reads) {
        this.reads = reads;
    }

    static SnapshotRule ruleOf(Call call) {
        if (isCheckSuppressed(call)) {
            return SnapshotRule.IGNORE;
        }
        return call.operation().transaction().isTransactional()
                ? SnapshotRule.REJECT
                : SnapshotRule.REJECT_EVEN_AFTER_FAILURE;
    }

    private static boolean isCheckSuppressed(Call call) {
        return call.operation().warnings().isSuppressed(Message.LOCK_NEWER_THAN_SNAPSHOT);
    }

    /**
     * An ordinary claim does not know its operation, and so checks the snapshot by the strictest rule. If it has rejected
     * a lock that has a milder rule, this method claims the row again, which that claim has already locked.
     */
    static Acquisition applyOwnRule(Call call, Owner owner, Acquisition reply) {
        OldRow row = StaleSnapshotException.findChangedRow(reply).orElse(null);
        if (row == null || ruleOf(call) == SnapshotRule.STRICTEST) {
            return reply;
        }
        return RecordWatch.of(call.operation().store())
                .map(watch -> watch.claimAfter(row.owner(), call.reservation(owner), Completion.FREE, ruleOf(call)))
                .orElse(reply);
    }

    // The following methods serve a lock that waits.

    /** Makes the lock's first try. It claims the key in place if the database can, and otherwise in the ordinary way. */
    Acquisition claimToWait(Call call, Owner owner, Supplier<Acquisition> ordinaryClaim) {
        RecordWatch watch = RecordWatch.of(call.operation().store()).orElse(null);
        InPlaceClaims inPlace = watch == null ? null : watch.inPlaceClaims().orElse(null);
        if (watch == null || inPlace == null) {
            return ordinaryClaim.get();
        }
        Reservation wanted = call.reservation(owner);
        boolean triesInsert = !inPlace.expectsRow(call.digest());
        Supplier<Optional<Sighting>> prepare = () -> inPlace.prepare(wanted);
        Supplier<Optional<Sighting>> read = () -> reads.readPromptly(watch, prepare)
                .or(() -> triesInsert ? readPatiently(call, watch, inPlace, prepare) : Optional.empty());
        return inPlace.claimLock(wanted, ruleOf(call))
                .or(() -> findRowAndClaim(call, wanted, inPlace, read))
                .orElseGet(() -> inPlace.claimAfterReading(wanted, ruleOf(call)));
    }

    /**
     * Reads the key on a second connection, and claims the row that this read finds. Returns empty if only a read in the
     * caller's transaction can decide, usually because the pool has no second connection.
     */
    private static Optional<Acquisition> findRowAndClaim(
            Call call, Reservation wanted, InPlaceClaims inPlace, Supplier<Optional<Sighting>> read) {
        boolean wasInterrupted = Thread.currentThread().isInterrupted();
        boolean wasRowReplaced = false;
        for (int round = 0; round < ROUNDS; round++) {
            Sighting seen = read.get().orElse(null);
            if (!wasInterrupted && Thread.currentThread().isInterrupted()) {
                return Optional.of(Replies.IN_PROGRESS);
            }
            if (seen == null) {
                break;
            }
            Optional<Acquisition> reply = seen instanceof Sighting.Taken taken
                    ? Optional.of(taken.reply())
                    : inPlace.claimSighted(seen, wanted, Completion.FREE, ruleOf(call));
            if (reply.isPresent()) {
                return reply;
            }
            wasRowReplaced = seen.oldRow().isPresent();
        }
        // The call that has replaced the row probably holds the lock. A read would begin a snapshot without its
        // changes.
        return wasRowReplaced ? Optional.of(Replies.IN_PROGRESS) : Optional.empty();
    }

    /** After a rejected insert, a transaction can no longer drop a snapshot. So it waits longer for a second connection. */
    private Optional<Sighting> readPatiently(
            Call call, RecordWatch watch, InPlaceClaims inPlace, Supplier<Optional<Sighting>> prepare) {
        if (Thread.currentThread().isInterrupted() || !GuardedTransaction.checked(call, inPlace::usesSnapshot)) {
            return Optional.empty();
        }
        return reads.readPatiently(call, watch, prepare);
    }

    // The following methods serve a lock that does not wait.

    /**
     * Verifies the reply to the lock's ordinary claim. If the lock turns out to be free, the call claims it again, and
     * warns if it still cannot have it. It then counts as in progress, because its caller may go on and commit.
     */
    Acquisition verify(Call call, Owner owner, Acquisition first, Supplier<Acquisition> ordinaryClaim) {
        if (!isTurnedAway(first)) {
            return first;
        }
        Reservation wanted = call.reservation(owner);
        Optional<Sighting> released = findReleased(call, wanted, first);
        Acquisition reply = released.isPresent()
                ? claimIfSuppressed(call, wanted, released.get()).orElseGet(ordinaryClaim)
                : first;
        boolean isStale = StaleSnapshotException.findChangedRow(reply).isPresent();
        boolean isStillHidden = released.isPresent()
                && isTurnedAway(reply)
                && findReleased(call, wanted, reply).equals(released);
        if (isStale || isStillHidden) {
            warnOfFreeLock(call);
        }
        return isStale ? Replies.IN_PROGRESS : reply;
    }

    private static Optional<Acquisition> claimIfSuppressed(Call call, Reservation wanted, Sighting seen) {
        return RecordWatch.of(call.operation().store())
                .filter(any -> isCheckSuppressed(call))
                .flatMap(RecordWatch::inPlaceClaims)
                .flatMap(inPlace -> inPlace.claimSighted(seen, wanted, Completion.FREE, ruleOf(call)));
    }

    private static void warnOfFreeLock(Call call) {
        call.operation()
                .warnings()
                .each(
                        Message.LOCK_NEWER_THAN_SNAPSHOT,
                        "a call does not run although its lock is free. Its transaction has a snapshot from before the"
                                + " previous holder's commit, or the transaction of another rejected call is still"
                                + " open. " + REMEDY);
    }

    private static boolean isTurnedAway(Acquisition reply) {
        return reply instanceof Acquisition.InProgress || StaleSnapshotException.isSurvived(reply);
    }

    /** Returns the lock's row if another connection finds it released and unlocked, in spite of the given reply. */
    private Optional<Sighting> findReleased(Call call, Reservation wanted, Acquisition reply) {
        RecordWatch watch = RecordWatch.of(call.operation().store())
                .filter(RecordWatch::canProbe)
                .orElse(null);
        if (watch == null || StaleSnapshotException.findChangedRow(reply).isPresent()) {
            return Optional.empty();
        }
        Optional<Sighting> seen = reads.readPromptly(watch, () -> watch.probe(wanted));
        if (seen.isEmpty() && call.definition().whenInProgress() == WhenInProgress.SKIP) {
            String text =
                    "a call is skipped, but the pool had no free connection to confirm that another call holds the"
                            + " lock. Enlarge the pool";
            call.operation().warnings().everyMinute(Message.LOCK_NEWER_THAN_SNAPSHOT, text);
        }
        return seen.filter(Sighting.Released.class::isInstance);
    }
}
