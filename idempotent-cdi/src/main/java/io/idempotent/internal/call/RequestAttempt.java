// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

import io.idempotent.internal.attempt.Attempt;
import io.idempotent.internal.attempt.OutcomeRecorder;
import io.idempotent.internal.call.CallDriver.Caller;
import io.idempotent.internal.platform.CallersLoop;
import io.idempotent.internal.state.AttemptState;
import io.idempotent.internal.state.CompletionDecision;
import io.idempotent.internal.state.CompletionDecision.Action;
import io.idempotent.internal.state.CompletionDecision.CallerResult;
import io.idempotent.internal.state.RequestMode;
import io.idempotent.internal.state.ResponseState;
import io.idempotent.internal.state.ResponseState.Response;
import io.idempotent.spi.AnswerFormat;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.PendingAnswer;
import org.jspecify.annotations.Nullable;

/** The handle through which the filters and the interceptor of an HTTP request report to its attempt. Thread-safe. */
public final class RequestAttempt implements PendingAnswer {
    private static final System.Logger LOG = System.getLogger("io.idempotent");

    private final Attempt attempt;
    private final OutcomeRecorder recorder;
    private final RequestMode mode;
    private final Caller caller;
    private final AtomicReference<@Nullable CompletionStage<?>> recorded = new AtomicReference<>();

    RequestAttempt(Attempt attempt, OutcomeRecorder recorder, RequestMode mode, Caller caller) {
        this.attempt = attempt;
        this.recorder = recorder;
        this.mode = mode;
        this.caller = caller;
    }

    Attempt attempt() {
        return attempt;
    }

    /** Returns whether this object wraps the given attempt. */
    public boolean is(Attempt other) {
        return attempt.equals(other);
    }

    Caller caller() {
        return caller;
    }

    /** Returns whether the resource method is asynchronous, and so can respond after it has returned. */
    public boolean respondsLater() {
        return mode == RequestMode.ASYNC;
    }

    /** Returns the format that serializes the method's result as an HTTP response. */
    public AnswerFormat format() {
        return attempt.outcomes().responseFormat().orElseThrow();
    }

    /**
     * Hands the attempt to the method that serves the request.
     *
     * @return false if a method has joined before, or the request has ended
     */
    public boolean join() {
        return attempt.report(AttemptState::joined).response() instanceof ResponseState.Unjoined;
    }

    @Override
    public void answered(Kind kind, Optional<Bytes> content) {
        if (kind == Kind.SUCCESS
                && mode != RequestMode.ALONE
                && attempt.state().response() instanceof ResponseState.Unjoined) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "A request for operation '" + attempt.operationName() + "' succeeded without the interceptor of its"
                            + " method: let CDI create the resource instead of 'new'.");
        }
        Response response = new Response(Optional.of(kind), content);
        CompletionStage<?> end = recorded.get();
        if (end == null) {
            attempt.whenOutcomeIsStored(() -> responded(response));
        } else {
            end.thenRun(() -> responded(response));
        }
    }

    /**
     * Delays the recording of the response until the given stage completes. A response that is reported before the
     * attempt has ended would be mistaken for the response to a timeout.
     */
    void holdResponseUntil(CompletionStage<?> end) {
        recorded.set(end);
    }

    /** Reports that the request has ended without a response. An asynchronous method that has started keeps running. */
    @Override
    public void endedWithoutResponse() {
        responded(Response.NONE);
    }

    /**
     * Records the response. The request of an asynchronous method can end on an event loop, which must not block, so a
     * worker records it then. Such a method reports a lost lease to its caller through its stage.
     */
    private void responded(Response response) {
        Optional<CallersLoop> loop = respondsLater() ? CallersLoop.current() : Optional.empty();
        loop.map(CallersLoop::workers).orElse(Runnable::run).execute(() -> record(response));
    }

    private void record(Response response) {
        CompletionDecision decision = recorder.responded(attempt, response);
        if (decision.action() == Action.FINISH && decision.caller() == CallerResult.LEASE_LOST) {
            CallDriver.require(attempt, decision.caller());
        }
    }
}
