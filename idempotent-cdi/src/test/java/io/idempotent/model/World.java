// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.model;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One state of the model: everything that is known about one key. A move changes a copy, and never the original. */
final class World {
    static final int NOBODY = -1;

    /** A row is REJECTED if it stores an exception that {@code replayOn} lists. Redis has only the first three values. */
    enum Status {
        ABSENT,
        IN_PROGRESS,
        SUCCEEDED,
        REJECTED,
        RELEASED,
        IN_DOUBT
    }

    /** The key's record in the database or in Redis. Its owner is the index of an attempt. */
    record Entry(Status status, int owner) {
        static final Entry ABSENT = new Entry(Status.ABSENT, NOBODY);
        static final Entry MARKER = new Entry(Status.SUCCEEDED, NOBODY);

        boolean is(Status wanted, int attempt) {
            return status == wanted && owner == attempt;
        }

        boolean hasOutcome() {
            return status == Status.SUCCEEDED || status == Status.REJECTED;
        }
    }

    /** What an attempt does next. The first six are the steps of a call that succeeds. */
    enum Step {
        LOCK_REDIS,
        TAKE_KEY,
        RUN,
        COMPLETE,
        COMMIT,
        MARK_REDIS,
        STORE_REJECTION,
        RELEASE,
        UNLOCK_REDIS,
        ENDED
    }

    /** What protects an attempt against its duplicates. */
    enum Hold {
        NONE,
        LEASE,
        CLAIM
    }

    record Attempt(Step step, Hold hold) {
        boolean isInTransaction() {
            return step == Step.RUN || step == Step.COMPLETE || step == Step.COMMIT;
        }
    }

    /** What a reconciler has found out about an attempt, but has yet to write. */
    record Verdict(int attempt, boolean hasBooked) {}

    Entry row = Entry.ABSENT;
    boolean isLeaseValid;
    int fencingToken;
    int highestFencingToken;
    Entry redis = Entry.ABSENT;
    boolean hasTokenExpired;
    Optional<Verdict> verdict = Optional.empty();
    final List<Attempt> attempts = new ArrayList<>();

    /** The attempts whose bookings exist. */
    final List<Integer> bookings = new ArrayList<>();

    final Set<Guarantee> broken = EnumSet.noneOf(Guarantee.class);

    World copy() {
        World copy = new World();
        copy.row = row;
        copy.isLeaseValid = isLeaseValid;
        copy.fencingToken = fencingToken;
        copy.highestFencingToken = highestFencingToken;
        copy.redis = redis;
        copy.hasTokenExpired = hasTokenExpired;
        copy.verdict = verdict;
        copy.attempts.addAll(attempts);
        copy.bookings.addAll(bookings);
        copy.broken.addAll(broken);
        return copy;
    }

    /** Returns a value that is equal for worlds with the same future. Of the fencing tokens, only the distance matters. */
    List<?> identify() {
        int distance = highestFencingToken - fencingToken;
        return List.of(row, isLeaseValid, distance, redis, hasTokenExpired, verdict, attempts, bookings, broken);
    }

    World addAttempt() {
        attempts.add(new Attempt(Step.LOCK_REDIS, Hold.NONE));
        return this;
    }

    /** Moves an attempt to its next step. It forgets its hold once only Redis is left to do, which saves states. */
    World advance(int attempt, Step step) {
        boolean isDone = step == Step.MARK_REDIS || step == Step.UNLOCK_REDIS || step == Step.ENDED;
        attempts.set(
                attempt,
                new Attempt(step, isDone ? Hold.NONE : attempts.get(attempt).hold()));
        return this;
    }

    World setHold(int attempt, Hold hold) {
        attempts.set(attempt, new Attempt(attempts.get(attempt).step(), hold));
        return this;
    }

    World setRow(Status status, int owner) {
        row = new Entry(status, owner);
        isLeaseValid = status == Status.IN_PROGRESS;
        return this;
    }

    World restartFencingTokens() {
        fencingToken = 0;
        return this;
    }

    World setRedis(Entry entry) {
        redis = entry;
        return this;
    }

    World setLease(boolean isValid) {
        isLeaseValid = isValid;
        boolean isOwnerRunning = attempts.get(row.owner()).isInTransaction();
        return setHold(row.owner(), isValid && isOwnerRunning ? Hold.LEASE : Hold.NONE);
    }

    World expireToken() {
        hasTokenExpired = true;
        return this;
    }

    World setVerdict(Optional<Verdict> next) {
        verdict = next;
        return this;
    }

    World forgetBookings() {
        bookings.clear();
        return this;
    }

    // The remaining methods are the events at which a guarantee can break.

    World startMethod(int attempt, Hold hold) {
        require(
                Guarantee.NO_OVERLAP,
                attempts.stream().noneMatch(other -> other.isInTransaction() && other.hold() != Hold.NONE));
        return advance(attempt, Step.RUN).setHold(attempt, hold);
    }

    World issueFencingToken() {
        fencingToken++;
        require(Guarantee.GROWING_FENCING_TOKEN, fencingToken > highestFencingToken);
        highestFencingToken = Math.max(fencingToken, highestFencingToken);
        return this;
    }

    World book(int attempt) {
        require(Guarantee.BOOKED_ONCE, bookings.isEmpty());
        bookings.add(attempt);
        return this;
    }

    /** Gives a caller a record's outcome. A success needs the booking of its owner, and a rejection needs none. */
    World report(Entry outcome) {
        List<Integer> reported = outcome.status() == Status.SUCCEEDED ? List.of(outcome.owner()) : List.of();
        return require(Guarantee.TRUE_RESULT, bookings.equals(reported));
    }

    World require(Guarantee guarantee, boolean holds) {
        if (!holds) {
            broken.add(guarantee);
        }
        return this;
    }
}
