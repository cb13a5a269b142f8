// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.idempotent.AlreadySucceededException;
import io.idempotent.Durability;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.IdempotencyException;
import io.idempotent.InDoubtException;
import io.idempotent.KeyReusedException;
import io.idempotent.OperationInProgressException;
import io.idempotent.Refusal;
import io.idempotent.StoreUnavailableException;
import io.idempotent.TransactionLostException;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.attempt.Attempt;
import io.idempotent.internal.attempt.CommitPoint;
import io.idempotent.internal.attempt.EventPublisher;
import io.idempotent.internal.attempt.GuardedTransaction;
import io.idempotent.internal.attempt.OutcomeRecorder;
import io.idempotent.internal.attempt.Renewals;
import io.idempotent.internal.operation.Call;
import io.idempotent.internal.operation.Operation;
import io.idempotent.internal.result.FilteredOutcome;
import io.idempotent.internal.result.OutcomeKind;
import io.idempotent.internal.state.AttemptState;
import io.idempotent.internal.state.CompletionDecision.Action;
import io.idempotent.internal.state.StoreState;
import io.idempotent.internal.state.Transaction;
import io.idempotent.internal.state.TransactionState;
import io.idempotent.internal.store.BatchStore;
import io.idempotent.internal.store.HintedStore;
import io.idempotent.internal.store.KeyHint;
import io.idempotent.internal.store.LayeredStore;
import io.idempotent.internal.store.MisconfiguredStoreException;
import io.idempotent.internal.store.ProvisionalClaim;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a call may run. The only way to a {@link Decision} with an attempt is a store's {@code Acquired}. It knows the
 * attempts that run on each thread, since a call within the same call is a part of that.
 */
final class Gate {
    private static final String JOINED_RECONCILIATION =
            "recovery = RECONCILE must survive a rollback, but the method joins the transaction of its caller. Give the"
                    + " method NOT_SUPPORTED, or REQUIRES_NEW if it writes to the database, too.";

    private final Supplier<Optional<Transaction>> transactions;
    private final Renewals renewals;
    private final Waiters waiting;
    private final LongSupplier ticker;
    private final EventPublisher events;
    private final OutcomeRecorder recorder;
    private final Clock clock = Clock.systemUTC();

    /**
     * The innermost attempt that runs on a thread. Not static: one per deployed application. After its last attempt a thread keeps
     * an empty place, which holds nothing of the application and goes when that is gone; to take it away after every call costs
     * more than to read it.
     */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Frame> running = new ThreadLocal<>();

    Gate(
            Supplier<Optional<Transaction>> transactions,
            Renewals renewals,
            Waiters waiting,
            LongSupplier ticker,
            EventPublisher events,
            OutcomeRecorder recorder) {
        this.transactions = transactions;
        this.renewals = renewals;
        this.waiting = waiting;
        this.ticker = ticker;
        this.events = events;
        this.recorder = recorder;
    }

    /** What becomes of a call that is not rejected. */
    sealed interface Decision {
        /**
         * Its method runs.
         *
         * @param tookOver whether another attempt had left the key behind without an end
         */
        record Run(Attempt attempt, boolean tookOver) implements Decision {}

        /** It gets a stored outcome. */
        record Replay(Bytes outcome) implements Decision {}

        /** The same call already runs on this thread, around this one: its method runs as a part of that. */
        record Join() implements Decision {}
    }

    /** An attempt that runs on a thread, and those around it. */
    private record Frame(Attempt attempt, @Nullable Frame around) {}

    /** The innermost attempt that runs on the calling thread. */
    Optional<Attempt> innermost() {
        return Optional.ofNullable(running.get()).map(Frame::attempt);
    }

    private Optional<Attempt> running(Digest digest) {
        for (Frame frame = running.get(); frame != null; frame = frame.around()) {
            if (frame.attempt().hold().digest().equals(digest)) {
                return Optional.of(frame.attempt());
            }
        }
        return Optional.empty();
    }

    /** Runs the invocation of an attempt, which is the innermost one of the calling thread meanwhile. */
    @Nullable
    Object during(Attempt attempt, Callable<? extends @Nullable Object> invocation) throws Exception {
        Frame around = running.get();
        running.set(new Frame(attempt, around));
        try {
            return invocation.call();
        } finally {
            running.set(around);
        }
    }

    /**
     * Decides on a call, or rejects it with an exception.
     *
     * @param begin when the call began, for its events
     */
    Decision admit(Call call, long begin) {
        return reported(call, () -> decide(call, true), begin);
    }

    /**
     * The same for a known caller. An EJB timer with a period reserves its key although its transaction has begun: a claim would end
     * with a transaction timeout or with DDL, and let the next run overlap this one.
     */
    Decision admit(Call call, CallDriver.Caller caller, long begin) {
        boolean reserves = call.definition().hasPeriod()
                && caller == CallDriver.Caller.WITHOUT_TRANSACTION
                && call.definition().durability() != Durability.CLAIMED;
        Call planned = call.definition().hasPeriod() ? recorder.ticks().plan(call) : call;
        return reported(planned, () -> decide(planned, !reserves), begin);
    }

    /** The same for a call whose attempt ends later than its method, so that the method's transaction cannot carry it. */
    Decision admitRequest(Call call, long begin) {
        return reported(call, () -> decide(call, false), begin);
    }

    /**
     * The admissions of calls with different keys of one operation, none of which {@link #isHeldHere}. They are to be taken in order,
     * until one rejects its call; the transaction must then roll back.
     */
    List<Supplier<Decision>> admitAll(List<Call> calls, long begin) {
        List<Supplier<Decision>> admissions = new ArrayList<>();
        Optional<Transaction> active = transactions.get().filter(Transaction::isActive);
        if (calls.isEmpty() || active.isEmpty() || !(calls.get(0).operation().store() instanceof BatchStore store)) {
            calls.forEach(call -> admissions.add(() -> admit(call, begin)));
            return admissions;
        }
        long askedAt = ticker.getAsLong();
        List<Acquisition> replies = store.claimAll(
                calls.stream().map(call -> call.reservation(Owner.fresh())).toList(),
                calls.get(0).presumed(clock));
        for (Acquisition reply : replies) {
            Call call = calls.get(admissions.size());
            admissions.add(() -> reported(call, () -> claimed(call, active.get(), reply, askedAt), begin));
        }
        return admissions;
    }

    /** Whether the calling thread or its transaction has an attempt with this key. */
    boolean isHeldHere(Call call) {
        return running(call.digest()).isPresent()
                || transactions.get().flatMap(found -> found.get(call.digest())).isPresent();
    }

    private Decision reported(Call call, Supplier<Decision> deciding, long begin) {
        recorder.running().requests().markCurrent(call.operation().name());
        Decision decision;
        try {
            decision = deciding.get();
        } catch (IdempotencyException rejection) {
            events.rejected(call, rejection, begin);
            throw rejection;
        }
        if (decision instanceof Decision.Run run) {
            recorder.running().add(run.attempt());
        }
        if (decision instanceof Decision.Run run && run.tookOver()) {
            events.publish(call, Outcome.TAKEN_OVER, begin);
        }
        return decision;
    }

    private Decision decide(Call call, boolean mayClaim) {
        Optional<Transaction> transaction = transactions.get();
        boolean joins = transaction.isPresent() && call.operation().joins();
        if (joins && !transaction.get().isActive()) {
            throw CommitPoint.lost(call.operation().name());
        }
        Optional<Attempt> held = transaction
                .flatMap(found -> found.get(call.digest()))
                .map(Attempt.class::cast)
                // An asynchronous call that fails releases its key before the transaction ends.
                .filter(attempt -> attempt.state().store() instanceof StoreState.Open);
        // After the commit point, as from an observer before the commit, the same call is a duplicate.
        Optional<Attempt> around = running(call.digest())
                .filter(attempt ->
                        attempt.completion().flatMap(Completion::outcome).isEmpty())
                .filter(attempt -> joins
                        ? held.equals(Optional.of(attempt))
                        : attempt.state().transaction() instanceof TransactionState.None);
        if (around.isPresent()) {
            requireSameFingerprint(call, around.get());
            return new Decision.Join();
        }
        boolean isReleased = joins
                && held.flatMap(Attempt::completion)
                        .filter(written -> written.outcome().isEmpty())
                        .isPresent();
        if (held.isPresent() && !isReleased) {
            GuardedTransaction.requireNotUndone(transaction.orElseThrow(), held.get());
            return fromOwnTransaction(
                    call, held.get(), joins || call.operation().isAsync());
        }
        // A key that the transaction holds and has released is its own until it ends, for a fast store, too.
        Owner owner = held.map(attempt -> attempt.hold().owner()).orElseGet(Owner::fresh);
        long askedAt = ticker.getAsLong();
        return joins && mayClaim && call.operation().recordsInTransaction()
                ? claim(call, transaction.get(), owner, askedAt)
                : decide(call, ask(call, transaction.isPresent(), owner, askedAt), askedAt);
    }

    /** The method joins the caller's transaction, which then carries the record, too. */
    private Decision claim(Call call, Transaction transaction, Owner owner, long askedAt) {
        Operation operation = call.operation();
        if (operation.reconciles()) {
            throw IdempotencyException.of(Refusal.INVALID_OPERATION, operation.name(), JOINED_RECONCILIATION, null);
        }
        Acquisition reply;
        if (SkipCheck.appliesTo(call)) {
            // A provisional claim that is about to be released has no holder. Other calls retry, and need not block
            // their connection.
            recorder.awaitEnd(call);
            reply = SkipCheck.ask(call, recorder.unreleased(), store -> claimIn(store, call, owner));
        } else {
            reply = claimIn(operation.store(), call, owner);
        }
        return claimed(call, transaction, reply, askedAt);
    }

    private Acquisition claimIn(IdempotencyStore store, Call call, Owner owner) {
        try {
            return call.definition().hasPeriod() && LayeredStore.innermost(store) instanceof HintedStore database
                    ? database.claim(call.reservation(owner), call.presumed(clock), KeyHint.RECURRING)
                    : store.claim(call.reservation(owner), call.presumed(clock));
        } catch (StoreUnavailableException unopened) {
            return Acquisition.unavailable(unopened);
        }
    }

    private Decision claimed(Call call, Transaction transaction, Acquisition reply, long askedAt) {
        if (reply instanceof Acquisition.Acquired acquired) {
            Attempt attempt = new Attempt(call, acquired.hold(), ticker, askedAt);
            attempt.report(AttemptState::claimed);
            recorder.follow(attempt, transaction, TransactionState.Scope.SHARED);
            return new Decision.Run(attempt, acquired.tookOver());
        }
        if (reply instanceof Acquisition.Refused rejected && reply.isUnavailable()) {
            // It failed within this transaction, which some databases continue without its earlier work.
            transaction.setRollbackOnly();
            throw new TransactionLostException(
                    call.operation().name(),
                    "its key could not be claimed in the caller's transaction, which is rolled back. The method did not run.",
                    rejected.cause().orElse(null));
        }
        return decide(call, reply, askedAt);
    }

    private Acquisition ask(Call call, boolean inTransaction, Owner owner, long askedAt) {
        recorder.awaitEnd(call);
        Acquisition first = SkipCheck.appliesTo(call)
                ? SkipCheck.ask(call, recorder.unreleased(), store -> acquire(store, call, owner))
                : acquire(call.operation().store(), call, owner);
        if (inTransaction) {
            // A transaction that waits for another attempt may hold what that attempt needs.
            return first;
        }
        return waitLimit(call, first)
                .map(limit ->
                        waiting.until(limit, untilSent(call, first), () -> untilSent(call, askAgain(call, askedAt))))
                .orElse(first);
    }

    /** Reserves the call's key, or finds the record that another call has left under that key. */
    private static Acquisition acquire(IdempotencyStore store, Call call, Owner owner) {
        Acquisition reply = store.acquire(call.reservation(owner));
        return EarlierRecords.recheckMismatch(store, call, reply);
    }

    /** A duplicate that is replayed whether or not the awaited response comes need not be rejected meanwhile. */
    private Optional<Duration> waitLimit(Call call, Acquisition reply) {
        if (call.definition().whenInProgress() == WhenInProgress.WAIT
                && untilSent(call, reply) instanceof Acquisition.InProgress) {
            return Optional.of(call.definition().waitLimit());
        }
        return reply instanceof Acquisition.Succeeded done
                ? awaited(call, done.outcome())
                        .filter(FilteredOutcome::isReplayableWithoutResponse)
                        .map(any -> FilteredOutcome.RESPONSE_TIMEOUT)
                : Optional.empty();
    }

    private Acquisition untilSent(Call call, Acquisition reply) {
        return reply instanceof Acquisition.Succeeded done
                        && awaited(call, done.outcome()).isPresent()
                ? new Acquisition.InProgress(FilteredOutcome.RESPONSE_TIMEOUT)
                : reply;
    }

    /** Returns the outcome if its sent response has yet to be stored. Until then, the request counts as in progress. */
    private Optional<FilteredOutcome> awaited(Call call, Bytes outcome) {
        return call.operation()
                .outcomes()
                .http()
                .filter(any -> FilteredOutcome.isFiltered(outcome))
                .flatMap(any -> call.operation().cipher().tryDecrypt(call.digest(), outcome))
                .flatMap(FilteredOutcome::read)
                .filter(filtered ->
                        filtered.isAwaited(clock.instant(), call.definition().lease()));
    }

    /** Every try is a new attempt, whose lease counts from then: a waiter must not be taken for its own earlier try. */
    private Acquisition askAgain(Call call, long askedAt) {
        Duration waited = Duration.ofNanos(ticker.getAsLong() - askedAt);
        Acquisition reply = acquire(call.operation().store(), call, Owner.fresh());
        return reply instanceof Acquisition.Acquired acquired
                ? new Acquisition.Acquired(acquired.hold(), acquired.tookOver(), waited.plus(acquired.waited()))
                : reply;
    }

    /**
     * The present transaction holds the key: the store would wait for this very transaction. What it has recorded is no
     * success to a method that runs apart from it.
     */
    private Decision fromOwnTransaction(Call call, Attempt held, boolean joins) {
        requireSameFingerprint(call, held);
        return held.completion()
                .filter(recorded -> joins)
                .flatMap(Completion::outcome)
                .map(outcome -> succeeded(call, outcome))
                .orElseThrow(() -> inProgress(call, call.definition().retryAfter()));
    }

    private static void requireSameFingerprint(Call call, Attempt held) {
        Reservation first = held.call().reservation(held.hold().owner());
        if (!call.reservation(first.owner()).matches(first.fingerprint(), first.secondFingerprint())) {
            throw new KeyReusedException(call.operation().name());
        }
    }

    private Decision decide(Call call, Acquisition reply, long askedAt) {
        if (reply instanceof Acquisition.Acquired acquired) {
            return proceed(call, acquired, askedAt);
        }
        if (reply instanceof Acquisition.Succeeded done) {
            return succeeded(call, done.outcome());
        }
        if (reply instanceof Acquisition.Refused rejected && rejected.lapsedNow()) {
            // The attempt before it, whose end was never reported.
            events.publish(call, Outcome.IN_DOUBT, askedAt);
        }
        throw rejectionOf(call, reply);
    }

    private IdempotencyException rejectionOf(Call call, Acquisition reply) {
        String operation = call.operation().name();
        if (reply instanceof Acquisition.InProgress running) {
            return inProgress(call, running.remainingLease());
        }
        Acquisition.Refused rejected = (Acquisition.Refused) reply;
        return switch (rejected.why()) {
            // Within another attempt, "received" would acknowledge that one, which this exception fails.
            case IN_DOUBT ->
                new InDoubtException(
                        operation,
                        innermost().isPresent()
                                ? OptionalInt.empty()
                                : call.definition().acknowledgeInDoubt());
            case KEY_REUSED -> new KeyReusedException(operation);
            case TOKEN_EXPIRED -> expired(operation);
            default -> unavailable(call, rejected.cause().orElseThrow());
        };
    }

    private Decision proceed(Call call, Acquisition.Acquired reply, long askedAt) {
        Attempt attempt =
                new Attempt(call, reply.hold(), ticker, askedAt + reply.waited().toNanos());
        if (!attempt.isOwner()) {
            call.operation().store().release(reply.hold());
            throw unavailable(call, new TimeoutException("The store took longer than the lease to reply"));
        }
        if (isExpired(call)) {
            call.operation().store().release(reply.hold());
            throw expired(call.operation().name());
        }
        if (!attempt.childKeys().admit()) {
            recorder.unreleased()
                    .replied(
                            attempt,
                            Action.RELEASE,
                            attempt.childKeys().afterRelease(attempt.store().release(reply.hold())));
            throw new KeyReusedException(call.operation().name());
        }
        if (call.hasKey()) {
            renewals.add(attempt);
        }
        return new Decision.Run(attempt, reply.tookOver());
    }

    /**
     * By this node's clock, for stores without one of their own; asked after the store has replied, so that what the store
     * remembers of an earlier use was still there when it was looked for.
     */
    private boolean isExpired(Call call) {
        return call.usableUntil()
                .filter(until -> clock.instant().isAfter(until))
                .isPresent();
    }

    /** Also under RUN_AGAIN, whose own successes leave no record: what a former setting stored is not run over. */
    private Decision succeeded(Call call, Bytes outcome) {
        Optional<Instant> unfinishedSince = ProvisionalClaim.timeOf(outcome);
        if (unfinishedSince.isPresent()) {
            ProvisionalClaim.warn(call.operation().warnings());
            throw unfinishedSince.get().plus(call.definition().maximumHold()).isAfter(clock.instant())
                    ? inProgress(call, call.definition().retryAfter())
                    : IdempotencyException.of(Refusal.FAILED, call.operation().name());
        }
        if (awaited(call, outcome).isPresent()) {
            throw inProgress(call, FilteredOutcome.RESPONSE_TIMEOUT);
        }
        if (call.definition().whenSucceeded() == WhenSucceeded.REPLAY) {
            return new Decision.Replay(call.decrypted(outcome));
        }
        throw OutcomeKind.isFailure(outcome)
                ? IdempotencyException.of(Refusal.FAILED, call.operation().name())
                : new AlreadySucceededException(call.operation().name());
    }

    private static OperationInProgressException inProgress(Call call, Duration remainingLease) {
        Duration asked = call.definition().retryAfter();
        return new OperationInProgressException(
                call.operation().name(), remainingLease.compareTo(asked) < 0 ? remainingLease : asked);
    }

    private static IdempotencyException expired(String operation) {
        return IdempotencyException.of(
                Refusal.TOKEN_EXPIRED,
                operation,
                "its one-time token can no longer be used; the call was rejected before it ran.",
                null);
    }

    private static IdempotencyException unavailable(Call call, Throwable cause) {
        String operation = call.operation().name();
        return MisconfiguredStoreException.rejection(operation, cause)
                .orElseGet(() -> new StoreUnavailableException(
                        operation, call.definition().retryAfter(), cause));
    }
}
