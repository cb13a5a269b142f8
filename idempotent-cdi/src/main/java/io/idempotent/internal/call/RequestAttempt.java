// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

import java.util.Optional;

import io.idempotent.internal.call.AttemptCompletion.Step;
import io.idempotent.spi.AnswerFormat;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.PendingAnswer;
import org.jspecify.annotations.Nullable;

/**
 * An attempt that came with a request. Where the method answers before it returns, the attempt ends with that answer, which is
 * kept byte by byte. Where it answers later, the attempt ends with the method's work, whatever becomes of the client; an
 * answer that is sent before is none of the method's. What is told twice counts once. Thread-safe.
 */
public final class RequestAttempt implements PendingAnswer {
    private static final System.Logger LOG = System.getLogger("io.idempotent");

    private final Attempt attempt;
    private final OutcomeRecorder recorder;
    private final Service service;
    private Stage stage = Stage.BEGUN;
    private Step ending = Step.LEAVE;
    private boolean isAnswered;
    private boolean isListed;
    private Optional<Bytes> answer = Optional.empty();

    RequestAttempt(Attempt attempt, OutcomeRecorder recorder, Service service) {
        this.attempt = attempt;
        this.recorder = recorder;
        this.service = service;
    }

    /** How a request is served. */
    public enum Service {
        /** By a method whose interceptor joins the attempt. */
        JOINED,
        /** The same, and the method's result comes from another thread, maybe after the request scope has ended. */
        STAGED,
        /** By an object that has no interceptors: the answer alone tells what happened. */
        ALONE
    }

    private enum Stage {
        BEGUN,
        RUNNING,
        LEFT,
        OVER
    }

    Attempt attempt() {
        return attempt;
    }

    /** Whether the method answers after it has returned. */
    public boolean isAnsweredLater() {
        return service == Service.STAGED;
    }

    /** Makes answers of what the method answers with. */
    public AnswerFormat format() {
        return attempt.outcomes().answers().orElseThrow();
    }

    /**
     * Takes the attempt over to the method that serves the request.
     *
     * @return false if it was taken before, or is over
     */
    public synchronized boolean join() {
        boolean first = stage == Stage.BEGUN;
        stage = first ? Stage.RUNNING : stage;
        return first;
    }

    /** The method, and the transaction that its commit point was taken in, have ended. */
    void left(Step step) {
        Step last;
        Optional<Bytes> content;
        synchronized (this) {
            if (stage != Stage.RUNNING) {
                return;
            }
            ending = step;
            if (!isAnswered && service != Service.STAGED) {
                stage = Stage.LEFT;
                return;
            }
            last = end();
            content = answer;
        }
        recorder.finish(attempt, last, content);
    }

    /** Tells the last step. An answer that the operation lists makes a failure a result. */
    private synchronized Step end() {
        stage = Stage.OVER;
        return ending == Step.RELEASE && isListed ? completed() : ending;
    }

    private Step completed() {
        attempt.record(attempt.call().gone());
        return Step.COMPLETE;
    }

    /** Everything is done already. */
    synchronized void settled() {
        stage = Stage.OVER;
    }

    @Override
    public void answered(Kind kind, Optional<Bytes> content) {
        told(kind, content);
    }

    /**
     * The request has ended, and no answer will be told any more: what the method did ends the attempt. What a method has begun
     * that answers later goes on.
     */
    public void unanswered() {
        if (!isOver()) {
            told(null, Optional.empty());
        }
    }

    private synchronized boolean isOver() {
        return stage == Stage.OVER;
    }

    private void told(@Nullable Kind kind, Optional<Bytes> content) {
        Step step;
        boolean isLate;
        synchronized (this) {
            boolean isForeign = service == Service.STAGED && stage == Stage.RUNNING;
            if (isAnswered || isForeign) {
                return;
            }
            isLate = stage == Stage.OVER;
            isAnswered = true;
            isListed = kind == Kind.LISTED;
            answer = content;
            if (kind == Kind.NOT_DONE) {
                attempt.refusedByAnswer();
            }
            if (stage == Stage.RUNNING) {
                return;
            }
            if (stage == Stage.BEGUN) {
                ending = withoutMethod(kind);
            }
            step = isLate ? ending : end();
        }
        if (isLate) {
            recorder.sentLater(attempt, step, content);
        } else {
            recorder.finish(attempt, step, content);
        }
    }

    /** No interceptor joined: the method did not run, or it has none. */
    private Step withoutMethod(@Nullable Kind kind) {
        if (service != Service.ALONE && kind != Kind.SUCCESS) {
            return Step.RELEASE;
        }
        if (service != Service.ALONE) {
            // An object that CDI did not make may have served it, unguarded: then the effect is there.
            LOG.log(
                    System.Logger.Level.ERROR,
                    "A request for operation '" + attempt.operationName() + "' succeeded without the interceptor of its"
                            + " method: let CDI make the object that serves it, not 'new'.");
        }
        if (kind == null) {
            return Step.LEAVE;
        }
        return attempt.answered(kind) == Step.COMPLETE ? completed() : Step.RELEASE;
    }
}
