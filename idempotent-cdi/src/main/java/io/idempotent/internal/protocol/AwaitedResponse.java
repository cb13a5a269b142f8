// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.value.outcome.OutcomeWithResponse;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Transition;
import org.jspecify.annotations.Nullable;

/**
 * Adds the HTTP response to the record of one request after its transaction has committed. Thread-safe.
 *
 * <p>While the application's response filters run, the record has a timestamp that tells duplicates to wait for the
 * response. This class refreshes that timestamp, so that other nodes can tell slow filters from a dead node. A lock
 * prevents such a refresh from overwriting the stored response.
 */
public final class AwaitedResponse {
    /** The pause after a failed write. It is short, because the timestamp may expire as soon as the store is back. */
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    private final Call call;
    private final Hold hold;
    private final LongSupplier ticker;
    private final ReentrantLock writing = new ReentrantLock();
    private final AtomicReference<State> state = new AtomicReference<>(new State(new Awaited(), false));
    private final AtomicLong dueAt;
    private final CompletableFuture<@Nullable Void> finished = new CompletableFuture<>();

    /** Describes how far the response has come. */
    private sealed interface Phase {}

    /** The request is still producing its response. */
    private record Awaited() implements Phase {}

    /** The request has reported its response, or has ended without one. */
    private record Ended() implements Phase {}

    /** The request has ended, but the store was unavailable when its final outcome was to be written. */
    private record Unstored(Bytes outcome) implements Phase {}

    /**
     * The whole state of the response. Its phase changes only while the lock is held.
     *
     * @param isRenewed whether {@link ResponseRenewals} calls {@link AwaitedResponse#renew}
     */
    private record State(Phase phase, boolean isRenewed) {
        boolean retriesWrite() {
            return isRenewed && phase instanceof Unstored;
        }
    }

    AwaitedResponse(Call call, Hold hold, LongSupplier ticker, long startedAt) {
        this.call = call;
        this.hold = hold;
        this.ticker = ticker;
        this.dueAt = new AtomicLong(startedAt + refreshPause().toNanos());
    }

    void renewalsBegan() {
        state.updateAndGet(now -> new State(now.phase(), true));
    }

    /** Warns that the response is not stored, unless its write will be repeated. */
    public void warnUnlessRetried() {
        if (!state().retriesWrite()) {
            call.operation()
                    .warnings()
                    .once(
                            Message.RESPONSE_NOT_STORED,
                            "a response could not be stored, and counts as never sent. Check that the store is available"
                                    + " and implements amendApart, and that no transaction stays open around the"
                                    + " response. The work is done, but a retry may get answer-gone");
        }
    }

    /** Reports that the attempt has finished, and runs the tasks that have waited for that. */
    void attemptFinished() {
        finished.complete(null);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The task logs a response that it cannot store.
    void afterAttempt(Runnable task) {
        finished.thenRun(task);
    }

    /**
     * Stops refreshing the timestamp that makes duplicates wait for the response. Then runs the given task, which
     * stores the response or records that none was sent.
     */
    public <T> T end(Supplier<T> storing) {
        writing.lock();
        try {
            if (!hasEnded()) {
                enter(new Ended());
            }
            return storing.get();
        } finally {
            writing.unlock();
        }
    }

    /** Returns whether the request has reported its response, or has ended without one. */
    boolean hasEnded() {
        return !(phase() instanceof Awaited);
    }

    /** Returns whether the request has ended, and no write to its record is under way or waiting to be retried. */
    boolean isOver() {
        // The phase is read again after the lock, because a write that has just released the lock may have failed.
        return hasEnded() && !writing.isLocked() && phase() instanceof Ended;
    }

    /** Replaces the record's outcome with the final one. If the store is unavailable, {@link #renew} tries again. */
    public Transition store(Bytes outcome) {
        return end(() -> {
            Transition reply = amend(outcome);
            enter(reply.isUnavailable() ? new Unstored(outcome) : new Ended());
            return reply;
        });
    }

    /**
     * Returns whether it is time to refresh the record's timestamp, which makes duplicates wait for the response. A
     * refresh is due when a third of the timestamp's validity has passed or soon after a failed write, unless a write
     * is already under way.
     */
    boolean isRenewalDue() {
        return !writing.isLocked() && ticker.getAsLong() - dueAt.get() >= 0;
    }

    private Duration refreshPause() {
        return OutcomeWithResponse.exactTimeout(call.definition().lease()).dividedBy(3);
    }

    /**
     * Refreshes the record's timestamp, so that duplicates keep waiting for the response. If the request has already
     * ended and its final outcome could not be stored, retries that write instead.
     *
     * @param awaited the outcome that the commit has stored
     */
    void renew(Bytes awaited) {
        if (!writing.tryLock()) {
            return;
        }
        try {
            if (phase() instanceof Unstored unstored) {
                store(unstored.outcome());
            } else if (!hasEnded()) {
                amend(call.amended(
                        awaited,
                        plain -> OutcomeWithResponse.renewed(
                                plain, Clock.systemUTC().instant())));
            }
        } finally {
            writing.unlock();
        }
    }

    /**
     * Records that no response was sent, unless the request has ended meanwhile. A later response can still be stored.
     */
    void giveUp(Bytes awaited) {
        writing.lock();
        try {
            state.updateAndGet(now -> new State(now.phase(), false));
            if (!hasEnded()) {
                store(call.amended(awaited, OutcomeWithResponse::unsent));
            } else if (phase() instanceof Unstored) {
                warnUnlessRetried();
            }
        } finally {
            writing.unlock();
        }
    }

    private State state() {
        return Objects.requireNonNull(state.get());
    }

    private Phase phase() {
        return state().phase();
    }

    private void enter(Phase next) {
        state.updateAndGet(now -> new State(next, now.isRenewed()));
    }

    private Transition amend(Bytes outcome) {
        long begin = ticker.getAsLong();
        Transition reply = call.operation().store().amendApart(hold, outcome);
        dueAt.set(begin + (reply.isUnavailable() ? RETRY_PAUSE : refreshPause()).toNanos());
        return reply;
    }
}
