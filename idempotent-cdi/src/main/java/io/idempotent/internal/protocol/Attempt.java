// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.KeyType;
import io.idempotent.internal.bridge.PendingAnswer;
import io.idempotent.internal.protocol.AttemptState.Ownership;
import io.idempotent.internal.protocol.CompletionDecision.Action;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.operation.FailureType;
import io.idempotent.internal.protocol.operation.TimeoutClassifier;
import io.idempotent.internal.protocol.operation.TransactionRules;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.internal.value.outcome.OutcomeFormat;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Transition;
import org.jspecify.annotations.Nullable;

/**
 * One try to run a call, from acquiring its key until its end is recorded. It holds the current {@link AttemptState}
 * and the {@link Lease}. Thread-safe.
 */
public final class Attempt {

    private final Call call;
    private final Hold hold;
    private final Lease lease;
    private final LongSupplier ticker;
    private final long startedAt;

    private final CompletionSteps steps;
    private final CompletionPolicy policy;
    private final InnerCalls innerCalls = new InnerCalls();
    private final AwaitedResponse awaitedResponse;

    private final AtomicReference<@Nullable CommitCheck> commitCheck = new AtomicReference<>();
    private final AtomicReference<@Nullable EarlyRelease> lockRelease = new AtomicReference<>();
    private final List<AttemptListener> listeners = new CopyOnWriteArrayList<>();

    /** The current state, which is replaced only while this object's lock is held. */
    private volatile AttemptState state = AttemptState.RESERVED;

    public Attempt(Call call, Hold hold, LongSupplier ticker, long askedAt) {
        this.call = call;
        this.hold = hold;
        this.ticker = ticker;
        this.startedAt = askedAt;
        this.lease = new Lease(ticker, call.definition().lease(), askedAt);
        this.steps = CompletionSteps.of(call.operation());
        this.awaitedResponse = new AwaitedResponse(call, hold, ticker, askedAt);
        this.policy = new CompletionPolicy(
                call.definition().recovery(),
                steps instanceof CompletionSteps.Transactional,
                call.operation().outcomes().mayListResponses(),
                call.definition().type() == KeyType.TOKEN,
                call.definition().onErrorStatus());
    }

    public Call call() {
        return call;
    }

    /** Returns the store's proof that this attempt has acquired the key. */
    public Hold hold() {
        return hold;
    }

    public IdempotencyStore store() {
        return call.operation().store();
    }

    public CompletionSteps steps() {
        return steps;
    }

    public CompletionPolicy policy() {
        return policy;
    }

    public InnerCalls innerCalls() {
        return innerCalls;
    }

    /** Sets the check that follows the commit of the method's transaction, in place of any earlier one. */
    public void checkedBy(CommitCheck check) {
        commitCheck.set(check);
    }

    public Optional<CommitCheck> commitCheck() {
        return Optional.ofNullable(commitCheck.get());
    }

    void releaseLockBy(EarlyRelease release) {
        lockRelease.set(release);
    }

    Optional<EarlyRelease> lockRelease() {
        return Optional.ofNullable(lockRelease.get());
    }

    /** Returns whether this attempt's lock has ended with its transaction, although the call may still be busy. */
    public boolean hasReleasedLock() {
        return lockRelease.get() != null;
    }

    public AwaitedResponse awaitedResponse() {
        return awaitedResponse;
    }

    /**
     * Runs a task that adds the HTTP response to the call's stored outcome. The task usually runs at once.
     *
     * <p>If an asynchronous method was called in a transaction, a background thread stores its outcome after the
     * commit, and the response may be sent before that. This method then returns without blocking, and the task runs
     * when the attempt has finished.
     */
    public void whenOutcomeIsStored(Runnable report) {
        AttemptState now = state;
        boolean isPending = now.result() instanceof ResultState.Serialized
                && !(now.store() instanceof StoreState.Finished)
                && !(now.response() instanceof ResponseState.Awaited);
        if (isPending) {
            awaitedResponse.afterAttempt(report);
        } else {
            report.run();
        }
    }

    public OutcomeFormat outcomes() {
        return call.operation().outcomes();
    }

    public Warnings warnings() {
        return call.operation().warnings();
    }

    public String operationName() {
        return call.operation().name();
    }

    /** Returns the time at which the key was requested from the store, in nanoseconds of the monotonic clock. */
    public long startedAt() {
        return startedAt;
    }

    /** Notifies the store that the call's outcome has been committed, so that the store can update its cache. */
    void committed(Completion completion) {
        store().committed(hold, asOfNow(completion));
    }

    // The following methods read and change the attempt's state.

    public AttemptState state() {
        return state;
    }

    /**
     * Updates the attempt's state with an event that cannot end the attempt, so that no action needs to follow.
     *
     * @return the state before the event
     */
    public synchronized AttemptState report(UnaryOperator<AttemptState> event) {
        AttemptState before = state;
        state = event.apply(before);
        return before;
    }

    /**
     * Updates the attempt's state with an event, and returns what {@link CompletionPolicy} decides to do next. The
     * decided action is marked as begun, so that no other thread carries it out as well.
     */
    public synchronized CompletionDecision decide(UnaryOperator<AttemptState> event) {
        AttemptState next = event.apply(state);
        CompletionDecision decision = policy.decide(next);
        state = next.performing(decision.action());
        return decision;
    }

    /** Returns the state of a call that has returned this result, with the result's HTTP status classified. */
    public CallState.Returned returned(@Nullable Object result) {
        PendingAnswer.Kind kind = outcomes().kind(result);
        boolean isTooEarly = kind == PendingAnswer.Kind.REFUSAL
                && call.operation().releasesKeyIfTooEarly()
                && outcomes().mayMeanTooEarly(Objects.requireNonNull(result));
        return new CallState.Returned(result, isTooEarly ? PendingAnswer.Kind.NOT_DONE : kind);
    }

    /**
     * Returns the state of a call that has thrown this exception. Call it on the thread that caught the exception,
     * because it reads that thread's interrupt flag.
     */
    public CallState.Threw threw(Throwable failure) {
        boolean timedOut = locksKeyAfterTimeout()
                && (Thread.currentThread().isInterrupted() || TimeoutClassifier.mayStillRun(failure));
        FailureType type = typeOf(failure);
        return new CallState.Threw(
                failure, type, outcomes().kindOfFailure(failure), timedOut, rollsBack(failure, type));
    }

    private boolean rollsBack(Throwable failure, FailureType type) {
        TransactionRules rules = call.operation().rules();
        return switch (type) {
            case MEANT_TO_COMMIT, UNCHECKED -> false;
            case CHECKED -> true;
            // For an exception that replayOn lists, the library decides on the rollback only if the exception is
            // checked or the method is asynchronous. The container handles unchecked exceptions itself, but does not
            // see one that fails a CompletionStage.
            case REPLAYED, REPLAYED_TIMEOUT ->
                rules.rollsBackOwnTransaction(failure)
                        && (TransactionRules.isChecked(failure.getClass())
                                || call.operation().isAsync());
        };
    }

    /**
     * Returns whether the key stays locked after a timeout until the lease expires, so that no retry overlaps work that
     * may still be running. This is true for all calls but those of a synchronous periodic job, whose next run is not a
     * retry. An asynchronous job may itself still be running, so its key stays locked.
     */
    boolean locksKeyAfterTimeout() {
        return !call.definition().hasPeriod() || call.operation().isAsync();
    }

    private FailureType typeOf(Throwable failure) {
        if (!outcomes().isRejection(failure)) {
            return call.operation().rules().typeOf(failure);
        }
        return TimeoutClassifier.mayStillRun(failure.getCause()) ? FailureType.REPLAYED_TIMEOUT : FailureType.REPLAYED;
    }

    /**
     * Returns what this attempt last prepared for its record: an outcome, or the release of the key. It may not be
     * committed yet.
     */
    public Optional<Completion> completion() {
        return state.result().latest().map(ResultState.StoreEntry::completion);
    }

    // The following methods serve the application's IdempotencyContext.

    /**
     * Declares that the running call must not be recorded as done, whatever its method returns or throws.
     *
     * @return false if the method has ended, so that the call may be recorded as done
     */
    public boolean markNotDone() {
        return report(AttemptState::markedNotDone).isMethodRunning();
    }

    /**
     * Returns whether this attempt still holds its key: its last confirmed lease has not expired or, for a claim, its
     * transaction has not ended.
     *
     * @return false, permanently, once the key is lost
     */
    public boolean isOwner() {
        AttemptState now = state;
        return now.key() == Ownership.CLAIMED
                ? now.transaction() instanceof TransactionState.Active
                : !call.hasKey() || lease.isHeld();
    }

    /**
     * Returns the fencing token, a number that grows with each reservation of the key. Waits until the reservation is
     * on disk if necessary, because after a crash the database could otherwise issue the same number again.
     */
    public OptionalLong fence() {
        FenceWait.beforeFenceIsRead(this, lease);
        return hold.fence();
    }

    // The following methods manage the attempt's lease.

    void loseLease() {
        lease.lose();
    }

    boolean renewalIsDue() {
        return lease.isDue();
    }

    boolean renewalIsNearlyDue() {
        return lease.isNearlyDue();
    }

    /**
     * Returns whether the lease should still be renewed: the attempt holds its key, and is within {@code maximumHold}.
     */
    boolean isRenewable() {
        return isOwner() && isWithinMaximumHold();
    }

    /** Returns whether the attempt may never end. One that has released its lock needs no lease, and is still busy. */
    boolean isAbandoned() {
        return !(isOwner() || hasReleasedLock()) || !isWithinMaximumHold();
    }

    private boolean isWithinMaximumHold() {
        Duration age = Duration.ofNanos(ticker.getAsLong() - startedAt);
        return age.compareTo(call.definition().maximumHold()) < 0;
    }

    Renewal renewal(long askedAt) {
        lease.asked(askedAt);
        return new Renewal(hold, call.definition().lease());
    }

    void renewed(Renewal.Answer reply, long askedAt) {
        switch (reply) {
            case CONFIRMED -> lease.confirmed(askedAt);
            case LOST -> lease.lose();
            case UNKNOWN -> {
                // The store did not confirm the renewal. The lease keeps its last confirmed expiry, and the renewal is
                // tried again later.
            }
        }
    }

    // The following methods let features take part in the attempt.

    public void followedBy(List<AttemptListener> features) {
        listeners.addAll(features);
    }

    public <L extends AttemptListener> Optional<L> findListener(Class<L> type) {
        for (AttemptListener listener : listeners) {
            if (type.isInstance(listener)) {
                return Optional.of(type.cast(listener));
            }
        }
        return Optional.empty();
    }

    Optional<Action> chooseEarlyRelease() {
        return listeners.stream()
                .flatMap(listener -> listener.chooseEarlyRelease().stream())
                .findFirst();
    }

    /** Returns the writes that must follow the release of the key, as one step. */
    Optional<UnaryOperator<Transition>> afterRelease() {
        return listeners.stream()
                .flatMap(listener -> listener.afterRelease().stream())
                .reduce((first, second) -> reply -> second.apply(first.apply(reply)));
    }

    /** Returns the outcome and its retention as they are to be stored now. */
    Completion asOfNow(Completion completion) {
        Completion current = completion;
        for (AttemptListener listener : listeners) {
            current = listener.beforeWrite(current);
        }
        return current;
    }

    void finished(Outcome outcome) {
        listeners.forEach(listener -> listener.finished(outcome));
    }
}
