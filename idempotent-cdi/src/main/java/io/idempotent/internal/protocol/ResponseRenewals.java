// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;

import io.idempotent.internal.protocol.Transaction.End;
import io.idempotent.internal.value.outcome.OutcomeWithResponse;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;

/**
 * Keeps duplicates waiting while this node is still producing an HTTP response for a committed call. To do so, it
 * periodically refreshes a timestamp in the call's record ({@link AwaitedResponse}), until the response is stored or
 * {@code maximumHold} has passed. Most responses are stored long before the first refresh is due. Thread-safe.
 */
final class ResponseRenewals {
    private final Map<Attempt, Awaited> awaited = new ConcurrentHashMap<>();
    private final Set<Attempt> underWay = ConcurrentHashMap.newKeySet();
    private final Executor background;
    private final LongSupplier ticker;

    /** Holds the outcome that the commit has stored, and the time at which the node stops waiting for its response. */
    private record Awaited(Bytes outcome, long deadline) {}

    ResponseRenewals(Executor background, LongSupplier ticker) {
        this.background = background;
        this.ticker = ticker;
    }

    /**
     * Starts to refresh the attempt's record periodically, so that duplicates keep waiting for its HTTP response. This
     * applies only if the outcome is stored but the response is not.
     */
    void follow(Attempt attempt) {
        AttemptState state = attempt.state();
        if (!state.transaction().endedAs(End.COMMITTED) && !(state.store() instanceof StoreState.Finished)) {
            return;
        }
        attempt.completion()
                .flatMap(Completion::outcome)
                .filter(outcome -> OutcomeWithResponse.isExact(outcome)
                        && !attempt.awaitedResponse().isOver())
                .ifPresent(outcome -> {
                    attempt.awaitedResponse().renewalsBegan();
                    awaited.putIfAbsent(
                            attempt,
                            new Awaited(
                                    outcome,
                                    ticker.getAsLong()
                                            + attempt.call()
                                                    .definition()
                                                    .maximumHold()
                                                    .toNanos()));
                });
    }

    /**
     * Refreshes the records whose timestamp is due, so that duplicates keep waiting for their HTTP responses. The
     * writes run on the background executor, so this method does not wait for a store.
     */
    void renewWhatIsDue() {
        awaited.forEach((attempt, known) -> {
            AwaitedResponse response = attempt.awaitedResponse();
            if (response.isOver()) {
                awaited.remove(attempt);
            } else if (ticker.getAsLong() - known.deadline() >= 0) {
                awaited.remove(attempt);
                handOff(attempt, () -> response.giveUp(known.outcome()));
            } else if (response.isRenewalDue() && underWay.add(attempt)) {
                handOff(attempt, () -> response.renew(known.outcome()));
            }
        });
    }

    /** Returns whether this node is still trying to store the response of the call with this digest. */
    boolean awaits(Digest digest) {
        return awaited.keySet().stream()
                .anyMatch(attempt -> attempt.call().digest().equals(digest));
    }

    private void handOff(Attempt attempt, Runnable write) {
        try {
            background.execute(() -> {
                try {
                    write.run();
                } finally {
                    underWay.remove(attempt);
                }
            });
        } catch (RejectedExecutionException stopping) {
            underWay.remove(attempt);
        }
    }
}
