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
import java.util.function.Function;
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
import io.idempotent.internal.outcome.OutcomeKind;
import io.idempotent.internal.outcome.OutcomeWithResponse;
import io.idempotent.internal.settings.Message;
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
import io.idempotent.internal.store.RecordWatch;
import io.idempotent.internal.store.StaleSnapshotException;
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
    private static final String STALE_SNAPSHOT =
            "another call with this key committed after the caller's transaction had taken its snapshot (REPEATABLE READ"
                    + " or SERIALIZABLE). That transaction cannot see what the other call wrote, so it is rolled back, and"
                    + " the method did not run. Retry in a new transaction, which gets the result. To avoid this, use READ"
                    + " COMMITTED, or REQUIRES_NEW on the method.";

    private final Supplier<Optional<Transaction>> transactions;
    private final Renewals renewals;
    private final Waiters waiting;
    private final RecordReads reads;
    private final TransactionWaiters waitingInTransaction;
    private final LongSupplier ticker;
    private final EventPublisher events;
    private final OutcomeRecorder recorder;
    private final Clock clock = Clock.systemUTC();

    /**
     * The innermost attempt that runs on each thread. The field is not static, because each deployed application needs
     * its own.
     *
     * <p>When a thread's last attempt ends, the value is set to null instead of being removed, because that is faster.
     * The entry refers to nothing of the application, and is dropped after undeployment.
     */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Frame> running = new ThreadLocal<>();

    Gate(
            Supplier<Optional<Transaction>> transactions,
            Renewals renewals,
            Waiters waiting,
            RecordReads reads,
            LongSupplier ticker,
            EventPublisher events,
            OutcomeRecorder recorder) {
        this.transactions = transactions;
        this.renewals = renewals;
        this.waiting = waiting;
        this.reads = reads;
        this.waitingInTransaction = new TransactionWaiters(waiting, reads);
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

    /** The ways in which a call can reach the gate. */
    private enum Entry {
        /** A single call, which claims its key if it joins a transaction. */
        CALL,
        /** A single call that always reserves its key. */
        RESERVING_CALL,
        /** An item of a batch. It never waits inside a transaction, because the batch holds the keys of other items. */
        BATCH_ITEM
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
     * Decides whether an item of a batch runs or gets a replay, or rejects the item with an exception.
     *
     * @param begin the time at which the call began, which its events need
     */
    Decision admit(Call call, long begin) {
        return reported(call, () -> decide(call, Entry.BATCH_ITEM), begin);
    }

    /**
     * Decides whether a call runs, gets a replay or is rejected, given what is known about its caller's transaction.
     *
     * <p>A periodic job that an EJB timer calls reserves its key with a lease, instead of claiming it in the timer's
     * transaction. A transaction timeout or a DDL statement would end such a claim, and the next run could then overlap
     * this run.
     */
    Decision admit(Call call, CallDriver.Caller caller, long begin) {
        boolean reserves = call.definition().hasPeriod()
                && caller == CallDriver.Caller.WITHOUT_TRANSACTION
                && call.definition().durability() != Durability.CLAIMED;
        Call planned = call.definition().hasPeriod() ? recorder.ticks().plan(call) : call;
        return reported(
                planned,
                () -> recorder.ticks()
                        .finishedRun(planned)
                        .map(outcome -> succeeded(planned, outcome))
                        .orElseGet(() -> decide(planned, reserves ? Entry.RESERVING_CALL : Entry.CALL)),
                begin);
    }

    /**
     * Decides whether the call of an HTTP request runs. Its key is always reserved with a lease, and never claimed in a
     * transaction, because the key must stay held after the transaction until the response is known.
     */
    Decision admitRequest(Call call, long begin) {
        return reported(call, () -> decide(call, Entry.RESERVING_CALL), begin);
    }

    /**
     * Returns one supplier for each call of a batch, which decides whether that call runs or throws its rejection. The
     * caller must invoke the suppliers in order. After a rejection, it must stop and roll the transaction back.
     *
     * <p>The calls must belong to one operation and have different keys, and {@link #isHeldHere} must be false for
     * each.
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

    private Decision decide(Call call, Entry entry) {
        Optional<Transaction> transaction = transactions.get();
        boolean joins = transaction.isPresent() && call.operation().joins();
        if (joins && !transaction.get().isActive()) {
            throw CommitPoint.lost(call.operation().name());
        }
        Optional<Attempt> held = transaction
                .flatMap(found -> found.get(call.digest()))
                .map(Attempt.class::cast)
                // Ignore an attempt that has already ended. The transaction can still refer to one, because a failed
                // asynchronous call releases its key before the transaction ends.
                .filter(attempt -> attempt.state().store() instanceof StoreState.Open);
        // A nested call with the same key runs as a part of the enclosing call, until the enclosing call has written
        // its outcome. A nested call that comes later is a duplicate. For example, a CDI observer can make such a call
        // just before the commit.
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
        // If an earlier attempt in this transaction held and released the key, reuse that attempt's owner id. Until the
        // transaction ends, the database and any cache in front of it still lock the key for that id, so a new id could
        // not acquire the key.
        Owner owner = held.map(attempt -> attempt.hold().owner()).orElseGet(Owner::fresh);
        long askedAt = ticker.getAsLong();
        return joins && entry != Entry.RESERVING_CALL && call.operation().recordsInTransaction()
                ? claim(call, entry, transaction.get(), owner, askedAt)
                : decide(call, ask(call, entry, transaction, owner, askedAt), askedAt);
    }

    /**
     * Claims the key in the caller's transaction, which the method joins. The record then commits or rolls back with
     * that transaction.
     */
    private Decision claim(Call call, Entry entry, Transaction transaction, Owner owner, long askedAt) {
        Operation operation = call.operation();
        if (operation.reconciles()) {
            throw IdempotencyException.of(Refusal.INVALID_OPERATION, operation.name(), JOINED_RECONCILIATION, null);
        }
        Acquisition reply;
        if (SkipCheck.appliesTo(call)) {
            // A failed attempt may have left a claim that a background thread is about to release. Wait for that
            // release, or this call would be skipped as "in progress" although nothing runs. Other calls do
            // not wait here, because waiting occupies a connection, and a rejection loses nothing.
            recorder.awaitEnd(call);
            reply = SkipCheck.pastSnapshot(
                    call, SkipCheck.ask(call, recorder.unreleased(), store -> claimIn(store, call, owner)), reads);
        } else {
            reply = claimIn(operation.store(), call, owner);
        }
        if (waitsInTransaction(call, entry, reply)) {
            Acquisition last = awaitIn(transaction, call, reply, true, released -> claimAgain(call, released));
            return claimed(call, transaction, last, ticker.getAsLong());
        }
        return claimed(call, transaction, reply, askedAt);
    }

    private boolean waitsInTransaction(Call call, Entry entry, Acquisition first) {
        return call.definition().waitsInTransaction()
                && entry != Entry.BATCH_ITEM
                && TransactionWaiters.canOutwait(untilSent(call, first))
                && !wouldWaitForItself(call);
    }

    /**
     * Returns whether the calling thread holds the key, in an enclosing call or in a suspended transaction. The key
     * then cannot be released while the thread waits.
     */
    private boolean wouldWaitForItself(Call call) {
        return running(call.digest()).isPresent() || recorder.running().isInTransactionOfThisThread(call.digest());
    }

    private Acquisition awaitIn(
            Transaction transaction,
            Call call,
            Acquisition first,
            boolean claims,
            Function<Optional<Owner>, Acquisition> askAgain) {
        Acquisition last = waitingInTransaction.await(
                call,
                transaction,
                untilSent(call, first),
                new TransactionWaiters.Retry(claims, askAgain, reply -> untilSent(call, reply)));
        // The transaction may have timed out during the wait. An acquired key goes on to its attempt, which notices
        // that and releases the key.
        if (call.operation().joins() && !transaction.isActive() && !(last instanceof Acquisition.Acquired)) {
            throw CommitPoint.lost(call.operation().name());
        }
        return last;
    }

    private Acquisition claimAgain(Call call, Optional<Owner> released) {
        IdempotencyStore store = call.operation().store();
        Optional<RecordWatch> watch = RecordWatch.of(store);
        return released.isPresent() && watch.isPresent()
                ? watch.get().claimAfter(released.get(), call.reservation(Owner.fresh()), call.completionAtClaim(clock))
                : claimIn(store, call, Owner.fresh());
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

    private Decision claimed(Call call, Transaction transaction, Acquisition first, long askedAt) {
        Acquisition reply = recorder.ticks().recheck(call, first, () -> claimAgain(call, Optional.empty()), true);
        if (reply instanceof Acquisition.Acquired acquired) {
            Attempt attempt = new Attempt(call, acquired.hold(), ticker, askedAt);
            attempt.report(AttemptState::claimed);
            recorder.follow(attempt, transaction, TransactionState.Scope.SHARED);
            return new Decision.Run(attempt, acquired.tookOver());
        }
        if (reply instanceof Acquisition.Refused rejected && reply.isUnavailable()) {
            // The statement that claims the key has failed. After such an error, some databases silently drop the
            // transaction's earlier work and continue, so the transaction must not commit.
            transaction.setRollbackOnly();
            throw TransactionLostException.rolledBack(
                    call.operation().name(),
                    StaleSnapshotException.in(reply).isPresent()
                            ? STALE_SNAPSHOT
                            : "its key could not be claimed in the caller's transaction, which is rolled back. The method did not run.",
                    rejected.cause().orElse(null));
        }
        return decide(call, reply, askedAt);
    }

    private Acquisition ask(Call call, Entry entry, Optional<Transaction> transaction, Owner owner, long askedAt) {
        recorder.awaitEnd(call);
        Supplier<Acquisition> asking = () -> SkipCheck.appliesTo(call)
                ? SkipCheck.ask(call, recorder.unreleased(), store -> acquire(store, call, owner))
                : acquire(call.operation().store(), call, owner);
        Acquisition first = recorder.ticks().recheck(call, asking.get(), asking, false);
        if (transaction.isPresent()) {
            return waitsInTransaction(call, entry, first)
                    ? awaitIn(transaction.get(), call, first, false, released -> askAgain(call, askedAt))
                    : first;
        }
        return waitLimit(call, first)
                .filter(any -> !wouldWaitForItself(call))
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
     * Returns how long a duplicate waits for the first call, or empty if it does not wait. It waits if
     * {@code whenInProgress} is {@code WAIT}.
     *
     * <p>With any other setting, it waits in one case: the first call has committed, and only its HTTP response has yet
     * to be stored. This requires an outcome that can still be replayed if that response is never stored.
     */
    private Optional<Duration> waitLimit(Call call, Acquisition reply) {
        if (call.definition().whenInProgress() == WhenInProgress.WAIT
                && untilSent(call, reply) instanceof Acquisition.InProgress) {
            return Optional.of(call.definition().waitLimit());
        }
        return reply instanceof Acquisition.Succeeded done
                ? awaited(call, done.outcome())
                        .filter(OutcomeWithResponse::isReplayableWithoutResponse)
                        .map(any -> OutcomeWithResponse.RESPONSE_TIMEOUT)
                : Optional.empty();
    }

    private Acquisition untilSent(Call call, Acquisition reply) {
        return reply instanceof Acquisition.Succeeded done
                        && awaited(call, done.outcome()).isPresent()
                ? new Acquisition.InProgress(OutcomeWithResponse.RESPONSE_TIMEOUT)
                : reply;
    }

    /**
     * Returns the parsed outcome if the first call has committed but its HTTP response has yet to be stored, and
     * otherwise empty. Until the response is stored, duplicates treat the first call as in progress.
     */
    private Optional<OutcomeWithResponse> awaited(Call call, Bytes outcome) {
        return call.operation()
                .outcomes()
                .http()
                .filter(any -> OutcomeWithResponse.isFiltered(outcome))
                .flatMap(any -> call.operation().cipher().tryDecrypt(call.digest(), outcome))
                .flatMap(OutcomeWithResponse::read)
                .filter(filtered ->
                        filtered.isAwaited(clock.instant(), call.definition().lease()));
    }

    /**
     * Asks the store again for the key on behalf of a waiting duplicate. Each try uses a new owner id, so that the
     * store does not mistake it for a repetition of an earlier try. If the key is acquired, the lease counts from this
     * try, and not from the start of the wait.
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
            // The lease of an earlier attempt had expired, and the store has just marked that attempt as in doubt (its
            // outcome is unknown). That attempt never reported its end, so fire its event here.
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
            // With acknowledgeInDoubt, this exception is mapped to a success status. Leave that status out for a nested
            // call: the exception also fails the enclosing call, whose client must not get a success.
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
            call.operation()
                    .warnings()
                    .everyMinute(
                            Message.RESERVATION_OUTLASTED_LEASE,
                            "a call is rejected as unavailable, because reserving its key took longer than its lease of "
                                    + call.definition().lease()
                                    + ". Look for slow commits in the store and for pauses of this node, or raise 'lease'");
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
     * Returns whether the call's key is a one-time token that has expired by this node's clock. Not all stores check
     * that themselves.
     *
     * <p>Call this method after the store has replied. The record of a used token lasts at least as long as the token
     * is valid. So if the token is still valid now, the store would have found any earlier use.
     */
    private boolean isExpired(Call call) {
        return call.usableUntil()
                .filter(until -> clock.instant().isAfter(until))
                .isPresent();
    }

    /**
     * Replays or rejects a call whose key has the record of a finished call. This also applies with
     * {@code whenSucceeded = RUN_AGAIN}. That setting leaves no records itself, but a record from before it was chosen
     * still prevents a second run.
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
            throw inProgress(call, OutcomeWithResponse.RESPONSE_TIMEOUT);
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
