// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.call;

import java.time.Clock;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

import io.idempotent.KeyReusedException;
import io.idempotent.internal.protocol.attempt.Attempt;
import io.idempotent.internal.protocol.attempt.OutcomeRecorder;
import io.idempotent.internal.protocol.attempt.Renewals;
import io.idempotent.internal.protocol.attempt.UnreleasedKeys;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.state.AttemptState;
import io.idempotent.internal.protocol.state.CompletionDecision.Action;
import io.idempotent.internal.protocol.state.Transaction;
import io.idempotent.internal.protocol.state.TransactionState;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.spi.Acquisition;

/** Begins the {@link Attempt} of a call that has acquired its key. Thread-safe. */
final class AttemptStarter {
    private final Renewals renewals;
    private final OutcomeRecorder recorder;
    private final UnreleasedKeys unreleased;
    private final LongSupplier ticker;
    private final Clock clock = Clock.systemUTC();

    AttemptStarter(Renewals renewals, OutcomeRecorder recorder, UnreleasedKeys unreleased, LongSupplier ticker) {
        this.renewals = renewals;
        this.recorder = recorder;
        this.unreleased = unreleased;
        this.ticker = ticker;
    }

    /**
     * Begins an attempt that has reserved its key, and starts to renew its lease. If the call must not run after all,
     * this method releases the key and throws the rejection.
     */
    Attempt beginReserved(Call call, Acquisition.Acquired reply, long askedAt) {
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
            throw CallRejections.unavailable(
                    call, new TimeoutException("The store took longer than the lease to reply"));
        }
        if (isExpired(call)) {
            call.operation().store().release(reply.hold());
            throw CallRejections.expired(call.operation().name());
        }
        if (!attempt.childKeys().admit()) {
            unreleased.replied(
                    attempt,
                    Action.RELEASE,
                    attempt.childKeys().afterRelease(attempt.store().release(reply.hold())));
            throw new KeyReusedException(call.operation().name());
        }
        if (call.hasKey()) {
            renewals.add(attempt);
        }
        return attempt;
    }

    /** Begins an attempt that has claimed its key in the caller's transaction, and so ends with that transaction. */
    Attempt beginClaimed(Call call, Acquisition.Acquired reply, Transaction transaction, long askedAt) {
        Attempt attempt = new Attempt(call, reply.hold(), ticker, askedAt);
        attempt.report(AttemptState::claimed);
        recorder.follow(attempt, transaction, TransactionState.Scope.SHARED);
        return attempt;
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
}
