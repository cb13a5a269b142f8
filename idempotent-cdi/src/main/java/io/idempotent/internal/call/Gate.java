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
 * Decides whether a call runs, gets a replay or is rejected. It begins an {@link Attempt} only if the store has replied
 * {@code Acquired} for the call's key. It also tracks the attempts that run on each thread, because a nested call with
 * the same key runs as a part of the enclosing call.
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
     * The innermost attempt that runs on each thread. The field is not static, because each deployed application needs
     * its own.
     *
     * <p>After its last attempt, a thread retains an entry with the value null, because removing the entry after every
     * call would cost more than reading it. The entry refers to nothing of the application, and is dropped after
     * undeployment.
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

    /** The decision for a call that is not rejected. */
    sealed interface Decision {
        /**
         * The call has acquired its key, so its method runs.
         *
         * @param tookOver whether the key was taken over from an earlier attempt whose end was never recorded
         */
        record Run(Attempt attempt, boolean tookOver) implements Decision {}

        /** The call is a duplicate, and gets the stored outcome of the first call. */
        record Replay(Bytes outcome) implements Decision {}

        /** An enclosing call on this thread has the same key, so the method runs as a part of that call's attempt. */
        record Join() implements Decision {}
    }

    /** An entry in a thread's stack of running attempts. It links to the entry of the enclosing attempt. */
    private record Frame(Attempt attempt, @Nullable Frame around) {}

    /** Returns the innermost attempt that runs on the calling thread. */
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

    /** Runs an invocation, and makes its attempt the innermost attempt of the calling thread for that time. */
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
     * Decides whether a call runs or gets a replay, or rejects the call with an exception.
     *
     * @param begin the time at which the call began, which its events need
     */
    Decision admit(Call call, long begin) {
        return reported(call, () -> decide(call, true), begin);
    }

    /**
     * Decides whether a call runs, and takes into account whether its caller has a transaction. An EJB timer with a
     * period reserves its key, although its transaction has already begun. A claim in that transaction would end with a
     * transaction timeout or a DDL statement, and the next run could then overlap this run.
     */
    Decision admit(Call call, CallDriver.Caller caller, long begin) {
        boolean reserves = call.definition().hasPeriod()
                && caller == CallDriver.Caller.WITHOUT_TRANSACTION
                && call.definition().durability() != Durability.CLAIMED;
        Call planned = call.definition().hasPeriod() ? recorder.ticks().plan(call) : call;
        return reported(planned, () -> decide(planned, !reserves), begin);
    }

    /**
     * Decides whether the call of an HTTP request runs. The key is reserved, and never claimed in a transaction,
     * because the attempt ends with the response, which is later than the method's transaction.
     */
    Decision admitRequest(Call call, long begin) {
        return reported(call, () -> decide(call, false), begin);
    }

    /**
     * Returns one admission for each call of a batch. The calls must belong to one operation and have different keys,
     * and {@link #isHeldHere} must be false for each. The caller runs the admissions in order. If one of them rejects
     * its call, the caller must stop and roll the transaction back.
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
                calls.get(0).completionAtClaim(clock));
        for (Acquisition reply : replies) {
            Call call = calls.get(admissions.size());
            admissions.add(() -> reported(call, () -> claimed(call, active.get(), reply, askedAt), begin));
        }
        return admissions;
    }

    /** Returns whether the calling thread or its transaction already has an attempt with this call's key. */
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
                // Skip an attempt that has ended: a failed asynchronous call releases its key before the transaction
                // ends.
                .filter(attempt -> attempt.state().store() instanceof StoreState.Open);
        // A nested call with the same key joins the enclosing attempt only until that has written its outcome. A later
        // call, for example from an observer before the commit, is a duplicate.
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
        // If this transaction has held and released the key, use the same owner again. The key belongs to the
        // transaction until that ends, also in a cache in front of the database.
        Owner owner = held.map(attempt -> attempt.hold().owner()).orElseGet(Owner::fresh);
        long askedAt = ticker.getAsLong();
        return joins && mayClaim && call.operation().recordsInTransaction()
                ? claim(call, transaction.get(), owner, askedAt)
                : decide(call, ask(call, transaction.isPresent(), owner, askedAt), askedAt);
    }

    /**
     * Claims the key in the caller's transaction, which the method joins. The record then commits or rolls back with
     * that transaction.
     */
    private Decision claim(Call call, Transaction transaction, Owner owner, long askedAt) {
        Operation operation = call.operation();
        if (operation.reconciles()) {
            throw IdempotencyException.of(Refusal.INVALID_OPERATION, operation.name(), JOINED_RECONCILIATION, null);
        }
        Acquisition reply;
        if (SkipCheck.appliesTo(call)) {
            // Wait for a pending release of this key, because a provisional claim that is about to be released has no
            // holder. Only calls that may be skipped wait here: other calls retry, and need not block their connection.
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
                    ? database.claim(call.reservation(owner), call.completionAtClaim(clock), KeyHint.RECURRING)
                    : store.claim(call.reservation(owner), call.completionAtClaim(clock));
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
            // The claim failed inside this transaction, and some databases then continue the transaction without its
            // earlier work.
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
            // Do not wait inside a transaction, which may hold locks or a connection that the other attempt needs.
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

    /**
     * Returns how long a duplicate waits for the first call, or empty if it does not wait. Even without {@code WAIT},
     * it waits for a response that has yet to be stored, if it would get a replay whether or not that response arrives.
     */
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

    /**
     * Returns the outcome if the HTTP response that was sent for it has yet to be stored. Until then, the request
     * counts as in progress.
     */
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

    /**
     * Asks the store again for a duplicate that is waiting. Each try has a new owner, so that the duplicate is not
     * mistaken for its own earlier try. If the try acquires the key, the lease counts from this try.
     */
    private Acquisition askAgain(Call call, long askedAt) {
        Duration waited = Duration.ofNanos(ticker.getAsLong() - askedAt);
        Acquisition reply = acquire(call.operation().store(), call, Owner.fresh());
        return reply instanceof Acquisition.Acquired acquired
                ? new Acquisition.Acquired(acquired.hold(), acquired.tookOver(), waited.plus(acquired.waited()))
                : reply;
    }

    /**
     * Replays or rejects a duplicate whose key the current transaction already holds. The store is not asked, because
     * it would wait for this very transaction. The outcome is not committed yet, so it is replayed only to a method
     * that joins the transaction.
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
            // This call has just put an earlier attempt in doubt, whose end was never reported. Fire that attempt's
            // event.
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
            // A nested call gets no acknowledging status. That status would also acknowledge the enclosing call, which
            // fails with this exception.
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
     * Returns whether a one-time token has expired by this node's clock, for stores that do not check that themselves.
     * It is called after the store has replied: if the token is still valid then, the record of an earlier use cannot
     * have expired before the store looked for it.
     */
    private boolean isExpired(Call call) {
        return call.usableUntil()
                .filter(until -> clock.instant().isAfter(until))
                .isPresent();
    }

    /**
     * Replays or rejects a call whose key has a completed record. This also applies under {@code RUN_AGAIN}, whose own
     * successes leave no record: a record that was stored under an earlier setting still prevents a second run.
     */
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
