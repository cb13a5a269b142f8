// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import io.idempotent.model.Move.Kind;
import io.idempotent.model.World.Attempt;
import io.idempotent.model.World.Entry;
import io.idempotent.model.World.Hold;
import io.idempotent.model.World.Status;
import io.idempotent.model.World.Step;
import io.idempotent.model.World.Verdict;

/**
 * Lists what can happen next in one world, as {@code docs/internals/protocol.md} describes it. Each move is one SQL
 * statement, commit, Redis script or fault. An attempt can pause for any time between two moves, and a statement that
 * needs a locked row is not offered until the lock is gone.
 */
final class Protocol {
    private final Operation operation;
    private final Set<Rule> omitted;
    private final World now;
    private final List<Move> moves = new ArrayList<>();

    Protocol(Operation operation, Set<Rule> omitted, World now) {
        this.operation = operation;
        this.omitted = omitted;
        this.now = now;
    }

    /** Returns every possible move. A further attempt can arrive until there are {@code maxAttempts}. */
    List<Move> listMoves(int maxAttempts) {
        int arrived = now.attempts.size();
        if (arrived < maxAttempts && !now.hasTokenExpired) {
            step(name(arrived) + " arrives", next().addAttempt());
        }
        for (int attempt = 0; attempt < arrived; attempt++) {
            addMovesOf(attempt);
        }
        addLeaseMoves();
        addRedisMoves();
        addReconcilerMoves();
        addLossesOfTheRow();
        return moves;
    }

    List<Move> listMovesOf(int attempt) {
        addMovesOf(attempt);
        return moves;
    }

    // The following methods are the steps of an attempt.

    private void addMovesOf(int me) {
        Step step = now.attempts.get(me).step();
        switch (step) {
            case LOCK_REDIS -> lockRedis(me);
            case TAKE_KEY -> takeKey(me);
            case RUN -> run(me);
            case COMPLETE -> complete(me);
            case COMMIT -> commit(me);
            case MARK_REDIS -> endInRedis(me, "marks the key as done in Redis", Entry.MARKER);
            case STORE_REJECTION -> storeRejection(me);
            case RELEASE -> release(me);
            case UNLOCK_REDIS -> endInRedis(me, "unlocks Redis", Entry.ABSENT);
            case ENDED -> {}
        }
        if (step != Step.ENDED) {
            fault(name(me) + " crashes", next().advance(me, Step.ENDED));
        }
    }

    private void lockRedis(int me) {
        if (now.redis.status() == Status.ABSENT) {
            World locked = next().setRedis(new Entry(Status.IN_PROGRESS, me));
            step(name(me) + " locks Redis", locked.advance(me, Step.TAKE_KEY));
        } else if (now.redis.status() == Status.IN_PROGRESS) {
            step(name(me) + " is rejected by Redis", next().advance(me, Step.ENDED));
        } else if (obeys(Rule.REPLAY_ONLY_FROM_THE_DATABASE)) {
            step(name(me) + " finds a success in Redis, and asks the database", next().advance(me, Step.TAKE_KEY));
        } else {
            World replayed = next().require(Guarantee.TRUE_RESULT, now.row.hasOutcome());
            step(name(me) + " replays from Redis", replayed.advance(me, Step.ENDED));
        }
        fault(name(me) + " gets no reply from Redis", next().advance(me, Step.TAKE_KEY));
    }

    private void takeKey(int me) {
        boolean trustsRedis = !obeys(Rule.LET_THE_DATABASE_DECIDE_WHO_RUNS) && now.redis.is(Status.IN_PROGRESS, me);
        boolean mayTake = isKeyFree() || trustsRedis || !obeys(Rule.TAKE_ONLY_A_FREE_KEY);
        if (!mayTake && now.row.hasOutcome()) {
            step(name(me) + " replays from the database", next().report(now.row).advance(me, Step.MARK_REDIS));
        } else if (!mayTake || (now.hasTokenExpired && obeys(Rule.RESERVE_NO_EXPIRED_TOKEN))) {
            step(name(me) + " is rejected by the database", next().advance(me, Step.UNLOCK_REDIS));
        } else {
            if (operation == Operation.ORDINARY || operation == Operation.LOCK) {
                step(name(me) + " claims the key in its transaction", next().startMethod(me, Hold.CLAIM));
            }
            step(name(me) + " reserves the key", reserve(me).startMethod(me, Hold.LEASE));
            fault(
                    name(me) + " reserves the key, but loses the reply",
                    reserve(me).advance(me, Step.RELEASE));
        }
        fault(name(me) + " finds the database down", next().advance(me, Step.UNLOCK_REDIS));
    }

    private World reserve(int me) {
        return next().issueFencingToken().setRow(Status.IN_PROGRESS, me);
    }

    private void run(int me) {
        World returned = operation == Operation.REMOTE ? next().book(me) : next();
        boolean completesFirst = !claims(me) && obeys(Rule.COMPLETE_IN_THE_METHODS_TRANSACTION);
        step(name(me) + " runs its method", returned.advance(me, completesFirst ? Step.COMPLETE : Step.COMMIT));
        step(name(me) + " throws, and rolls back", next().advance(me, Step.RELEASE));
        if (operation == Operation.ORDINARY) {
            step(name(me) + " throws what replayOn lists, and rolls back", next().advance(me, Step.STORE_REJECTION));
        }
    }

    /** This is the commit point. From here to the end of the transaction, the row is locked. */
    private void complete(int me) {
        if (isRowLocked()) {
            return;
        }
        if (ownsReservation(me) || !obeys(Rule.COMPLETE_ONLY_YOUR_OWN_RESERVATION)) {
            step(name(me) + " writes its outcome", next().advance(me, Step.COMMIT));
        } else {
            step(name(me) + " finds that it has lost the key, and rolls back", next().advance(me, Step.RELEASE));
        }
    }

    private void commit(int me) {
        if (operation == Operation.LOCK) {
            step(name(me) + " commits", applyCommit(me).advance(me, Step.UNLOCK_REDIS));
        } else {
            World committed = applyCommit(me).report(new Entry(Status.SUCCEEDED, me));
            step(name(me) + " commits", committed.advance(me, Step.MARK_REDIS));
        }
        fault(name(me) + " commits, but loses the reply", applyCommit(me).advance(me, Step.RELEASE));
        fault(name(me) + " fails to commit", next().advance(me, Step.RELEASE));
    }

    private World applyCommit(int me) {
        World next = next().require(Guarantee.ONLY_THE_OWNER_COMMITS, claims(me) || ownsReservation(me));
        if (operation == Operation.ORDINARY || operation == Operation.TOKEN) {
            next.book(me);
        }
        if (!claims(me) && !obeys(Rule.COMPLETE_IN_THE_METHODS_TRANSACTION)) {
            return next; // A later transaction would write the outcome, but the attempt may never get that far.
        }
        boolean releases = operation == Operation.LOCK && obeys(Rule.RELEASE_A_LOCK_WITH_ITS_COMMIT);
        return next.setRow(releases ? Status.RELEASED : Status.SUCCEEDED, me);
    }

    /** A claim is gone after its rollback, so the rejection needs a key that is still free. */
    private void storeRejection(int me) {
        if (claims(me) ? isKeyFree() : ownsReservation(me) && !isRowLocked()) {
            World stored = next().setRow(Status.REJECTED, me);
            step(name(me) + " stores its rejection", stored.report(stored.row).advance(me, Step.MARK_REDIS));
        } else {
            step(name(me) + " cannot store its rejection", next().advance(me, Step.RELEASE));
        }
    }

    /** An attempt that has lost the reply to its commit also comes here, and learns the outcome from the row. */
    private void release(int me) {
        if (claims(me) || !obeys(Rule.RELEASE_THE_KEY_AFTER_A_ROLLBACK)) {
            step(name(me) + " leaves the row as it is", next().advance(me, Step.UNLOCK_REDIS));
        } else if (isRowLocked()) {
            fault(name(me) + " gives up waiting for the row", next().advance(me, Step.UNLOCK_REDIS));
        } else if (ownsReservation(me) || !obeys(Rule.RELEASE_ONLY_YOUR_OWN_UNFINISHED_RESERVATION)) {
            World released = next().setRow(doubts() ? Status.IN_DOUBT : Status.RELEASED, me);
            String words = doubts() ? " marks the key as in doubt" : " releases the key";
            step(name(me) + words, released.advance(me, Step.UNLOCK_REDIS));
        } else if (now.row.is(Status.SUCCEEDED, me)) {
            step(
                    name(me) + " finds that it has committed",
                    next().report(now.row).advance(me, Step.MARK_REDIS));
        } else {
            step(name(me) + " has nothing to release", next().advance(me, Step.UNLOCK_REDIS));
        }
    }

    /** A script never changes the record of another attempt. If it is lost, that is like a crash at this step. */
    private void endInRedis(int me, String words, Entry entry) {
        boolean applies = now.redis.status() == Status.ABSENT || now.redis.is(Status.IN_PROGRESS, me);
        Entry written = applies ? entry : now.redis;
        step(name(me) + " " + words, next().setRedis(written).advance(me, Step.ENDED));
        fault(name(me) + " " + words + ", and will send that script again", next().setRedis(written));
    }

    // The following methods are what happens around the attempts.

    private void addLeaseMoves() {
        if (now.row.status() != Status.IN_PROGRESS) {
            return;
        }
        String owner = name(now.row.owner());
        if (now.isLeaseValid && obeys(Rule.LET_A_LEASE_EXPIRE)) {
            moves.add(new Move(Kind.EXPIRY, "the lease of " + owner + " expires", next().setLease(false)));
        }
        if (!now.isLeaseValid
                && !isRowLocked()
                && now.attempts.get(now.row.owner()).isInTransaction()) {
            fault(owner + " renews its lease late", next().setLease(true));
        }
    }

    /** A failover of Redis to an older state is the loss of the key, followed by a late script. */
    private void addRedisMoves() {
        if (now.redis.status() == Status.ABSENT) {
            for (int attempt = 0; attempt < now.attempts.size(); attempt++) {
                World locked = next().setRedis(new Entry(Status.IN_PROGRESS, attempt));
                fault("a late script of " + name(attempt) + " locks Redis", locked);
            }
        } else {
            if (obeys(Rule.LET_A_LOCK_IN_REDIS_EXPIRE) && now.redis.status() == Status.IN_PROGRESS) {
                moves.add(new Move(Kind.EXPIRY, "the lock in Redis expires", next().setRedis(Entry.ABSENT)));
            }
            fault("Redis loses the key", next().setRedis(Entry.ABSENT));
        }
    }

    /** The model assumes that a reconciler gives no verdict while the attempt can still reach the remote system. */
    private void addReconcilerMoves() {
        if (doubts() && hasExpiredLease() && !isRowLocked()) {
            step("the scan marks the key as in doubt", next().setRow(Status.IN_DOUBT, now.row.owner()));
        }
        int owner = now.row.owner();
        boolean isInDoubt = now.row.status() == Status.IN_DOUBT;
        if (isInDoubt && now.attempts.get(owner).step() != Step.RUN) {
            Verdict found = new Verdict(owner, now.bookings.contains(owner));
            step("an operator settles " + name(owner), settle(found));
            step("the reconciler checks " + name(owner), next().setVerdict(Optional.of(found)));
        }
        now.verdict.ifPresent(verdict -> {
            boolean applies =
                    isInDoubt && (verdict.attempt() == owner || !obeys(Rule.APPLY_A_VERDICT_ONLY_TO_ITS_ATTEMPT));
            World written = (applies ? settle(verdict) : next()).setVerdict(Optional.empty());
            step("the reconciler writes its verdict on " + name(verdict.attempt()), written);
        });
    }

    private World settle(Verdict verdict) {
        return next().setRow(verdict.hasBooked() ? Status.SUCCEEDED : Status.RELEASED, now.row.owner());
    }

    private void addLossesOfTheRow() {
        boolean isToken = operation == Operation.TOKEN;
        if (isToken) {
            fault("the token expires", next().expireToken());
        }
        if (now.row.status() == Status.ABSENT || isRowLocked()) {
            return;
        }
        if (isKeyFree()) {
            fault("the purge deletes the free row", deleteRow());
        }
        // Locks and remote calls wait for the disk, and the model assumes that no failover loses their rows.
        if (operation == Operation.ORDINARY || isToken) {
            if (now.row.hasOutcome()) {
                fault("a failover loses the row and its booking", deleteRow().forgetBookings());
            } else if (now.row.status() == Status.IN_PROGRESS) {
                fault(
                        "the database crashes, and loses the reservation",
                        deleteRow().setHold(now.row.owner(), Hold.NONE));
            }
        }
        if (now.row.hasOutcome() && !isToken) {
            fault(
                    "the retention ends, so the key may be booked anew",
                    deleteRow().forgetBookings());
        } else if (now.row.hasOutcome() && (now.hasTokenExpired || !obeys(Rule.RETAIN_A_USED_TOKEN_UNTIL_IT_EXPIRES))) {
            fault("the purge deletes the row of the used token", deleteRow());
        }
    }

    /** The fencing tokens of a new row start above all earlier ones, because the ids of rows only grow. */
    private World deleteRow() {
        World next = next().setRow(Status.ABSENT, World.NOBODY);
        return obeys(Rule.RAISE_THE_FENCING_TOKEN_AFTER_A_PURGE) ? next : next.restartFencingTokens();
    }

    // The following methods are the conditions that the moves share.

    private boolean isKeyFree() {
        boolean hasNoOwner = now.row.status() == Status.ABSENT || now.row.status() == Status.RELEASED;
        return (hasNoOwner || (hasExpiredLease() && !doubts())) && !isRowLocked();
    }

    private boolean isRowLocked() {
        return now.attempts.stream().anyMatch(this::locksRow);
    }

    private boolean locksRow(Attempt attempt) {
        return attempt.hold() == Hold.CLAIM
                ? attempt.isInTransaction() && obeys(Rule.RESPECT_AN_UNCOMMITTED_CLAIM)
                : attempt.step() == Step.COMMIT && obeys(Rule.COMPLETE_IN_THE_METHODS_TRANSACTION);
    }

    private boolean hasExpiredLease() {
        return now.row.status() == Status.IN_PROGRESS && !now.isLeaseValid;
    }

    private boolean ownsReservation(int attempt) {
        return now.row.is(Status.IN_PROGRESS, attempt);
    }

    private boolean claims(int attempt) {
        return now.attempts.get(attempt).hold() == Hold.CLAIM;
    }

    private boolean doubts() {
        return operation == Operation.REMOTE && obeys(Rule.DOUBT_AN_UNFINISHED_REMOTE_CALL);
    }

    private boolean obeys(Rule rule) {
        return !omitted.contains(rule);
    }

    private World next() {
        return now.copy();
    }

    private void step(String words, World next) {
        moves.add(new Move(Kind.STEP, words, next));
    }

    private void fault(String words, World next) {
        moves.add(new Move(Kind.FAULT, words, next));
    }

    private static String name(int attempt) {
        return String.valueOf((char) ('A' + attempt));
    }
}
