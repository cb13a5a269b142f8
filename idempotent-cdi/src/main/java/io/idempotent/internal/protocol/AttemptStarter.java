// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.internal.protocol.Gate.Decision;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.store.DatabaseStore;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.spi.Acquisition;

/** Begins the {@link Attempt} of a call that has acquired its key, and replays or rejects any other. Thread-safe. */
public final class AttemptStarter implements Conclusion {
    private final Renewals renewals;
    private final OutcomeRecorder recorder;
    private final LongSupplier ticker;
    private final AttemptStack stack;
    private final EventPublisher events;
    private final Function<Attempt, List<AttemptListener>> features;
    private final Clock clock = Clock.systemUTC();

    public AttemptStarter(
            Renewals renewals,
            OutcomeRecorder recorder,
            LongSupplier ticker,
            AttemptStack stack,
            EventPublisher events,
            Function<Attempt, List<AttemptListener>> features) {
        this.renewals = renewals;
        this.recorder = recorder;
        this.ticker = ticker;
        this.stack = stack;
        this.events = events;
        this.features = features;
    }

    @Override
    public Decision conclude(KeyRequest request, Acquisition reply) {
        Call call = request.call();
        if (reply instanceof Acquisition.Acquired acquired) {
            Attempt attempt = request.claims()
                    ? beginClaimed(call, acquired, request.transaction().orElseThrow(), request.askedAt())
                    : beginReserved(call, acquired, request.askedAt());
            return new Decision.Run(attempt, acquired.tookOver());
        }
        if (request.claims() && reply instanceof Acquisition.Refused rejected && reply.isUnavailable()) {
            // The statement that claims the key has failed. After such an error, some databases silently drop the
            // transaction's earlier work and continue, so the transaction must not commit.
            request.transaction().orElseThrow().setRollbackOnly();
            throw CallRejections.claimFailed(call, rejected);
        }
        return replayOrReject(call, reply, request.askedAt());
    }

    /** Decides on a call that has not acquired its key. */
    private Decision replayOrReject(Call call, Acquisition reply, long askedAt) {
        if (reply instanceof Acquisition.Succeeded done) {
            if (DatabaseStore.ifOpen(call.operation().store())
                    .filter(database -> database.hasUncommittedRelease(call.digest()))
                    .isPresent()) {
                throw CallRejections.missesRelease(call);
            }
            return Gate.replay(call, done.outcome());
        }
        if (reply instanceof Acquisition.InProgress first) {
            throw CallRejections.inProgress(call, first.remainingLease());
        }
        Acquisition.Refused rejected = (Acquisition.Refused) reply;
        if (rejected.lapsedNow()) {
            // The lease of an earlier attempt had expired, and the store has just marked that attempt as in doubt (its
            // outcome is unknown). That attempt never reported its end, so fire its event here.
            events.publish(call, Outcome.IN_DOUBT, askedAt);
        }
        throw CallRejections.of(call, rejected, stack.innermost().isPresent());
    }

    /**
     * Begins an attempt that has reserved its key, and starts to renew its lease. If the call must not run after all,
     * this method releases the key and throws the rejection.
     */
    private Attempt beginReserved(Call call, Acquisition.Acquired reply, long askedAt) {
        Attempt attempt =
                new Attempt(call, reply.hold(), ticker, askedAt + reply.waited().toNanos());
        attempt.followedBy(features.apply(attempt));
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
        if (call.hasKey()) {
            renewals.add(attempt);
        }
        return attempt;
    }

    /** Begins an attempt that has claimed its key in the caller's transaction, and so ends with that transaction. */
    private Attempt beginClaimed(Call call, Acquisition.Acquired reply, Transaction transaction, long askedAt) {
        Attempt attempt = new Attempt(call, reply.hold(), ticker, askedAt);
        attempt.followedBy(features.apply(attempt));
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
        return call.key()
                .usableUntil()
                .filter(until -> clock.instant().isAfter(until))
                .isPresent();
    }
}
