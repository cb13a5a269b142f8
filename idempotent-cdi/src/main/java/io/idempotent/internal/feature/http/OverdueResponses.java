// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.http;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

import io.idempotent.internal.protocol.KeyRequest;
import io.idempotent.internal.protocol.KeySource;
import io.idempotent.internal.protocol.PendingResponse;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.value.outcome.OutcomeWithResponse;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;

/**
 * Lets duplicates go on waiting for a response whose timestamp has expired. That timestamp proves no crash, because no
 * node can refresh it while the store is down. So the response stays awaited as long as this node is trying to store it.
 * Another node gets a last period of grace, which begins when this node first reads the expired timestamp.
 *
 * <p>The grace is not in the record, because only a record's owner may write it. Thread-safe.
 */
public final class OverdueResponses implements KeySource {
    private static final Clock CLOCK = Clock.systemUTC();

    /** Covers several repetitions of a failed write. */
    private static final Duration SHORTEST_GRACE = Duration.ofSeconds(3);

    private final KeySource next;
    private final Predicate<Call> isAwaitedHere;
    private final LongSupplier ticker;
    private final Map<Digest, Grace> graces = new ConcurrentHashMap<>();

    /**
     * The grace for one timestamp of a record.
     *
     * @param endsAt the ticker's time at which the other node counts as dead
     * @param givenUpAt the time by which even a living node has stopped trying
     */
    private record Grace(long timestamp, long endsAt, Instant givenUpAt) {}

    public OverdueResponses(KeySource next, Predicate<Call> isAwaitedHere, LongSupplier ticker) {
        this.next = next;
        this.isAwaitedHere = isAwaitedHere;
        this.ticker = ticker;
    }

    @Override
    public Acquisition ask(KeyRequest request) {
        Call call = request.call();
        Acquisition reply = next.ask(request);
        if (reply.isUnavailable()) {
            // The other node cannot have used its grace, either.
            graces.remove(call.digest());
        }
        if (reply instanceof Acquisition.Succeeded done && mayStillCome(call, done.outcome())) {
            Bytes refreshed =
                    call.amended(done.outcome(), plain -> OutcomeWithResponse.renewed(plain, CLOCK.instant()));
            return new Acquisition.Succeeded(refreshed, done.remainingRetention());
        }
        return reply;
    }

    private boolean mayStillCome(Call call, Bytes outcome) {
        return PendingResponse.findOverdue(call, outcome)
                .filter(overdue -> isAwaitedHere.test(call) || isInGrace(call, overdue.awaitedAt()))
                .isPresent();
    }

    private boolean isInGrace(Call call, long timestamp) {
        Grace grace = graces.compute(
                call.digest(),
                (_, known) -> known != null && known.timestamp() == timestamp ? known : beginGrace(call, timestamp));
        Instant now = CLOCK.instant();
        graces.values().removeIf(any -> now.isAfter(any.givenUpAt()));
        return !now.isAfter(grace.givenUpAt()) && ticker.getAsLong() - grace.endsAt() < 0;
    }

    private Grace beginGrace(Call call, long timestamp) {
        long length =
                Math.max(SHORTEST_GRACE.toNanos(), call.definition().lease().toNanos() / 3);
        return new Grace(
                timestamp,
                ticker.getAsLong() + length,
                Instant.ofEpochMilli(timestamp).plus(call.definition().maximumHold()));
    }
}
