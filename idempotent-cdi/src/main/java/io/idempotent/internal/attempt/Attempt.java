// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.attempt;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

import io.idempotent.KeyType;
import io.idempotent.internal.operation.Call;
import io.idempotent.internal.operation.TimeoutClassifier;
import io.idempotent.internal.operation.TransactionRules;
import io.idempotent.internal.result.OutcomeFormat;
import io.idempotent.internal.settings.Warnings;
import io.idempotent.internal.state.AttemptState;
import io.idempotent.internal.state.AttemptState.Ownership;
import io.idempotent.internal.state.CallState;
import io.idempotent.internal.state.CallState.FailureType;
import io.idempotent.internal.state.CompletionDecision;
import io.idempotent.internal.state.CompletionPolicy;
import io.idempotent.internal.state.ResultState;
import io.idempotent.internal.state.TransactionState;
import io.idempotent.internal.store.StoreClock;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Renewal;
import org.jspecify.annotations.Nullable;

/** One try to run a call, from acquiring its key to its end: an {@link AttemptState} and a {@link Lease}. Thread-safe. */
public final class Attempt {

    private final Call call;
    private final Hold hold;
    private final Lease lease;
    private final LongSupplier ticker;
    private final long startedAt;

    /** Taken after the store's reply, so that no period ends early. */
    private final long acquiredAt;

    private final CompletionSteps steps;
    private final CompletionPolicy policy;
    private final ChildKeys childKeys;
    private final InnerCalls innerCalls = new InnerCalls();
    private final AwaitedResponse awaitedResponse;

    /** Replaced under this object's lock. */
    private volatile AttemptState state = AttemptState.RESERVED;

    public Attempt(Call call, Hold hold, LongSupplier ticker, long askedAt) {
        this.call = call;
        this.hold = hold;
        this.ticker = ticker;
        this.startedAt = askedAt;
        this.acquiredAt = storeTime();
        this.lease = new Lease(ticker, call.definition().lease(), askedAt);
        this.steps = CompletionSteps.of(call.operation());
        this.childKeys = new ChildKeys(call, hold);
        this.awaitedResponse = new AwaitedResponse(call, hold, ticker, askedAt);
        this.policy = new CompletionPolicy(
                call.definition().recovery(),
                steps instanceof CompletionSteps.Transactional,
                call.operation().outcomes().mayListResponses(),
                call.definition().type() == KeyType.TOKEN,
                call.definition().onErrorStatus());
    }

    /** What is called. */
    public Call call() {
        return call;
    }

    /** What is held. */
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

    public ChildKeys childKeys() {
        return childKeys;
    }

    public InnerCalls innerCalls() {
        return innerCalls;
    }

    AwaitedResponse awaitedResponse() {
        return awaitedResponse;
    }

    public OutcomeFormat outcomes() {
        return call.operation().outcomes();
    }

    Warnings warnings() {
        return call.operation().warnings();
    }

    public String operationName() {
        return call.operation().name();
    }

    /** When it was asked for, by its ticker. */
    long startedAt() {
        return startedAt;
    }

    /** Returns when it got its key, by the {@link StoreClock}. */
    long acquiredAt() {
        return acquiredAt;
    }

    /** A completion as the store must get it now: a period counts from the start of the run. */
    Completion asOfNow(Completion completion) {
        return call.definition()
                .period()
                .map(period -> period.remainder(completion, Duration.ofNanos(storeTime() - acquiredAt)))
                .orElse(completion);
    }

    private long storeTime() {
        return StoreClock.now(store(), ticker);
    }

    /** Notifies the store's cache of a completion. */
    void committed(Completion completion) {
        store().committed(hold, asOfNow(completion));
    }

    // The state.

    public AttemptState state() {
        return state;
    }

    /**
     * Applies an event that cannot end the attempt.
     *
     * @return the state before it
     */
    public synchronized AttemptState report(UnaryOperator<AttemptState> event) {
        AttemptState before = state;
        state = event.apply(before);
        return before;
    }

    /** Applies an event and decides. No other thread gets the same action. */
    public synchronized CompletionDecision decide(UnaryOperator<AttemptState> event) {
        AttemptState next = event.apply(state);
        CompletionDecision decision = policy.decide(next);
        state = next.performing(decision.action());
        return decision;
    }

    /** Classifies a result. */
    public CallState.Returned returned(@Nullable Object result) {
        return new CallState.Returned(result, outcomes().kind(result));
    }

    /** Classifies an exception, on the thread that caught it. */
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
            // A failed run must not use up its period.
            case CHECKED ->
                rules.rollsBackAsAnyException(failure)
                        || rules.rollsBackAsInfrastructure(failure)
                        || call.definition().hasPeriod();
            // The container decides on an unchecked exception, unless a stage hides it.
            case REPLAYED, REPLAYED_TIMEOUT ->
                rules.rollsBackAsAnyException(failure)
                        && (TransactionRules.isChecked(failure.getClass())
                                || call.operation().isAsync());
        };
    }

    /** The next run of a job repeats no request, so it need not wait. But behind a stage, the job itself may go on. */
    boolean locksKeyAfterTimeout() {
        return !call.definition().hasPeriod() || call.operation().isAsync();
    }

    private FailureType typeOf(Throwable failure) {
        if (!outcomes().isRejection(failure)) {
            return call.operation().rules().typeOf(failure);
        }
        return TimeoutClassifier.mayStillRun(failure.getCause()) ? FailureType.REPLAYED_TIMEOUT : FailureType.REPLAYED;
    }

    /** What the commit point has written, which counts if the transaction commits. */
    public Optional<Completion> completion() {
        return state.result().latest().map(ResultState.StoreEntry::completion);
    }

    // What the method can ask and report.

    /**
     * Reports that the running method is not done, whatever it returns or throws.
     *
     * @throws IllegalStateException if the method has ended, so that the call may be recorded as done
     */
    public void markNotDone() {
        if (!report(AttemptState::markedNotDone).isMethodRunning()) {
            throw new IllegalStateException(
                    "Operation '" + operationName()
                            + "': markNotDone() came too late. Call it before the method returns, or before its stage completes.");
        }
    }

    /**
     * Whether the last confirmed lease has not expired, or the transaction of a claim has not ended.
     *
     * @return false for good once it has
     */
    public boolean isOwner() {
        AttemptState now = state;
        return now.key() == Ownership.CLAIMED
                ? now.transaction() instanceof TransactionState.Active
                : !call.hasKey() || lease.isHeld();
    }

    /** The fencing token, once no crash of the database can give it to another attempt. */
    public OptionalLong fence() {
        FenceWait.beforeFenceIsRead(this, lease);
        return hold.fence();
    }

    /** The key of a downstream call. */
    public String childKey(String name) {
        return childKeys.use(name);
    }

    // The lease.

    void loseLease() {
        lease.lose();
    }

    boolean renewalIsDue() {
        return lease.isDue();
    }

    boolean renewalIsNearlyDue() {
        return lease.isNearlyDue();
    }

    /** Whether a renewal still makes sense. */
    boolean isRenewable() {
        Duration age = Duration.ofNanos(ticker.getAsLong() - startedAt);
        return isOwner() && age.compareTo(call.definition().maximumHold()) < 0;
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
                // The lease expires as last confirmed; the next round asks again.
            }
        }
    }
}
