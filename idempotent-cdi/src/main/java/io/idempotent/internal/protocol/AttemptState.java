// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;
import java.util.function.UnaryOperator;

import io.idempotent.internal.bridge.PendingAnswer;
import io.idempotent.internal.protocol.CompletionDecision.Action;
import io.idempotent.internal.protocol.ResponseState.Response;
import io.idempotent.internal.protocol.Transaction.End;
import io.idempotent.internal.protocol.TransactionState.Active;
import io.idempotent.internal.protocol.TransactionState.Scope;
import org.jspecify.annotations.Nullable;

/**
 * The immutable state of an attempt. Each event is a method that returns the next state. These methods only record
 * facts, from which {@link CompletionPolicy} decides what to do.
 *
 * @param transaction the transaction in which the outcome is written
 * @param start the transaction in which an asynchronous method started. No outcome is written in it, but its rollback
 *     undoes the call
 */
public record AttemptState(
        Ownership key,
        CallState call,
        MethodState method,
        TransactionState transaction,
        TransactionState start,
        ResultState result,
        ResponseState response,
        StoreState store) {

    static final AttemptState RESERVED = new AttemptState(
            Ownership.RESERVED,
            new CallState.InProgress(Optional.empty()),
            new MethodState.NotStarted(),
            new TransactionState.None(),
            new TransactionState.None(),
            new ResultState.None(),
            new ResponseState.NoRequest(),
            StoreState.OPEN);

    /** Describes how the attempt holds its key. */
    public enum Ownership {
        /** The key is reserved: its record was committed before the method ran, and has a lease. */
        RESERVED,
        /**
         * The key is claimed: its record was inserted in the method's transaction, and commits or rolls back with it.
         */
        CLAIMED
    }

    // The following methods query the state.

    /**
     * Returns whether the caller is still waiting for the call, and the library has not yet begun to store the outcome
     * or to release the key.
     */
    public boolean isInProgress() {
        return call instanceof CallState.InProgress && store instanceof StoreState.Open;
    }

    boolean mayStartMethod() {
        return isInProgress() && !(method instanceof MethodState.Skipped);
    }

    /**
     * Returns who owns the given transaction: {@code OWN} if it is known to have begun for this call, and
     * {@code SHARED} if it may belong to the caller.
     */
    public Scope scopeOf(Transaction found) {
        return call instanceof CallState.InProgress entered
                        && !entered.callersTransaction().equals(Optional.of(found))
                ? Scope.OWN
                : Scope.SHARED;
    }

    /** Returns whether the method runs in this transaction or, if it is asynchronous, has started in it. */
    boolean isIn(Transaction found) {
        return methodsTransaction() instanceof Active active
                && active.transaction().equals(found);
    }

    /**
     * Returns the transaction whose rollback undoes the call: the one in which the method ran or, for an asynchronous
     * method, the one in which it started.
     */
    TransactionState methodsTransaction() {
        return transaction instanceof TransactionState.None ? start : transaction;
    }

    /** Returns whether the method's transaction has rolled back, although the method has not called {@code markNotDone()}. */
    boolean isRolledBackUnasked() {
        return methodsTransaction().endedAs(End.ROLLED_BACK) && !method.runs().isNotDone();
    }

    // The following methods record the events of the call.

    public AttemptState claimed() {
        return new AttemptState(Ownership.CLAIMED, call, method, transaction, start, result, response, store);
    }

    AttemptState calledIn(Optional<Transaction> callersTransaction) {
        return with(new CallState.InProgress(callersTransaction));
    }

    public AttemptState exited(CallState exit) {
        boolean reportsStatus = transaction instanceof TransactionState.None && method instanceof MethodState.Returned;
        return reportsStatus && exit instanceof CallState.Returned returned
                ? with(method.reported(returned.status())).with(exit)
                : with(exit);
    }

    /**
     * Records that an asynchronous call threw instead of returning a {@code CompletionStage}. An interceptor can fail
     * after it has handed the method to another thread. So if the method still runs or has had its effect, the call is
     * not recorded as failed, but as {@link CallState.Detached}: nothing will report how it ends.
     */
    public AttemptState failedToStart(CallState.Threw exit) {
        boolean hasEffect = method.runs().anyReturned() && !start.endedAs(End.ROLLED_BACK);
        return exited(method.runs().active() > 0 || hasEffect ? new CallState.Detached() : exit);
    }

    // The following methods record the events of the application's method.

    public AttemptState methodStarted() {
        return mayStartMethod() ? with(method.started()) : this;
    }

    AttemptState methodSkipped() {
        return with(method.skipped());
    }

    public AttemptState methodReturned(@Nullable Object value, boolean wasInterrupted) {
        return onMethod(known -> known.returned(value, wasInterrupted));
    }

    AttemptState methodThrew(boolean timedOut) {
        AttemptState next = onMethod(known -> known.threw(timedOut));
        return transaction instanceof Active active
                ? next.with(new Active(active.transaction(), active.scope(), true))
                : next;
    }

    public AttemptState methodReported(PendingAnswer.Kind status) {
        return status == method.runs().status() ? this : onMethod(known -> known.reported(status));
    }

    /**
     * Returns whether the method is running and its caller is still waiting for it. Only during that time can the
     * method declare, with {@code markNotDone()}, that a retry must run it again.
     */
    boolean isMethodRunning() {
        return isInProgress() && method instanceof MethodState.Running;
    }

    AttemptState markedNotDone() {
        return isMethodRunning() ? with(method.markedNotDone()) : this;
    }

    /**
     * Records an event of the application's method, such as its return. The event is ignored if the caller has stopped
     * waiting, unless an open transaction can still commit the method's work.
     */
    private AttemptState onMethod(UnaryOperator<MethodState> event) {
        return isInProgress() || transaction instanceof Active ? with(event.apply(method)) : this;
    }

    // The following methods record the events of the transaction.

    /** Records that the method is about to run in this transaction, and discards the result of any earlier run. */
    public AttemptState runsIn(Transaction joined, Scope scope) {
        boolean hasFailedRun =
                transaction instanceof Active active && active.transaction().equals(joined) && active.hasFailedRun();
        return with(new Active(joined, scope, hasFailedRun)).with(new ResultState.None());
    }

    AttemptState runsWithoutTransaction() {
        return with(new TransactionState.None()).with(new ResultState.None());
    }

    AttemptState startsIn(Transaction joined, Scope scope) {
        return isInProgress() ? withStart(new Active(joined, scope, false)) : this;
    }

    public AttemptState transactionEnded(Transaction ended, End end) {
        if (start instanceof Active active && active.transaction().equals(ended)) {
            return withStart(new TransactionState.Ended(end, active.scope()));
        }
        return transaction instanceof Active active && active.transaction().equals(ended)
                ? with(new TransactionState.Ended(end, active.scope()))
                : this;
    }

    /** Records that the database does not confirm the commit that the transaction manager has reported. */
    AttemptState commitUnconfirmed() {
        return with(new TransactionState.Ended(End.UNKNOWN, transaction.scope()));
    }

    // The following methods record the events of the result.

    public AttemptState written(ResultState.StoreEntry entry) {
        return with(result.written(entry));
    }

    AttemptState accepted(@Nullable Object value) {
        return with(new ResultState.Accepted(result.latest(), value));
    }

    public AttemptState vetoed(RuntimeException reason) {
        return with(new ResultState.Vetoed(reason));
    }

    // The following methods record the events of the HTTP request.

    AttemptState calledByResource() {
        return response instanceof ResponseState.NoRequest ? with(new ResponseState.OfCaller()) : this;
    }

    public AttemptState requested(RequestMode mode) {
        AttemptState next = with(new ResponseState.Unjoined(mode));
        return mode == RequestMode.ALONE ? next.with(new MethodState.Unobserved()) : next;
    }

    public AttemptState joined() {
        if (response instanceof ResponseState.Unjoined unjoined) {
            return with(
                    unjoined.mode() == RequestMode.ASYNC ? new ResponseState.Deferred() : new ResponseState.Awaited());
        }
        return this;
    }

    /**
     * Records the response to the HTTP request. If several responses are reported, the later ones are ignored. A
     * response is also ignored if it is sent while an asynchronous method still runs, for example after a timeout,
     * because it does not come from the method.
     */
    AttemptState responded(Response sent) {
        if (response instanceof ResponseState.Unjoined unjoined) {
            return with(new ResponseState.Bypassed(unjoined.mode(), sent));
        }
        if (response instanceof ResponseState.Awaited) {
            return with(new ResponseState.Sent(sent));
        }
        boolean isLate = response instanceof ResponseState.Deferred
                && store instanceof StoreState.Finished
                && sent.status().isPresent();
        return isLate ? with(new ResponseState.Late(sent)) : this;
    }

    // The following methods record the events of the store.

    /** Records that the calling thread is about to carry out an action, so that no other thread does so as well. */
    AttemptState performing(Action action) {
        return switch (action) {
            case WAIT -> this;
            case FINISH -> with(new StoreState.Finished((StoreState.Replied) store));
            case AMEND -> with(new ResponseState.Sent(response.response()));
            default -> with(new StoreState.Busy(action));
        };
    }

    AttemptState serialized(ResultState serialized) {
        return with(serialized).with(StoreState.OPEN);
    }

    AttemptState replied(Action action, StoreState.Reply reply) {
        return with(new StoreState.Replied(action, reply));
    }

    private AttemptState with(CallState next) {
        return new AttemptState(key, next, method, transaction, start, result, response, store);
    }

    private AttemptState with(MethodState next) {
        return new AttemptState(key, call, next, transaction, start, result, response, store);
    }

    private AttemptState with(TransactionState next) {
        return new AttemptState(key, call, method, next, start, result, response, store);
    }

    private AttemptState withStart(TransactionState next) {
        return new AttemptState(key, call, method, transaction, next, result, response, store);
    }

    private AttemptState with(ResultState next) {
        return new AttemptState(key, call, method, transaction, start, next, response, store);
    }

    private AttemptState with(ResponseState next) {
        return new AttemptState(key, call, method, transaction, start, result, next, store);
    }

    private AttemptState with(StoreState next) {
        return new AttemptState(key, call, method, transaction, start, result, response, next);
    }
}
