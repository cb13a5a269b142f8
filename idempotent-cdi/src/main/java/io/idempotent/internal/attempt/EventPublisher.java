// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.attempt;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import io.idempotent.IdempotencyEvent;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.internal.operation.Call;
import io.idempotent.internal.result.OutcomeKind;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Reservation;

/**
 * Reports to the application what became of calls. Without an observer it does not read the clock.
 * Thread-safe.
 */
public final class EventPublisher {
    /** For applications that do not observe events. */
    public static final EventPublisher NONE = new EventPublisher(Optional.empty(), System::nanoTime);

    private final Optional<Consumer<IdempotencyEvent>> observer;
    private final LongSupplier ticker;

    /**
     * A publisher.
     *
     * @param observer receives each event and does not throw; empty if nothing observes
     * @param ticker the clock of durations
     */
    public EventPublisher(Optional<Consumer<IdempotencyEvent>> observer, LongSupplier ticker) {
        this.observer = observer;
        this.ticker = ticker;
    }

    /**
     * Reports what became of a record that no call of this process looks after.
     *
     * @param outcome what became of it
     * @param origin where its call came from
     * @param age how long ago it was reserved
     */
    public void publish(Outcome outcome, Reservation.Origin origin, Duration age) {
        observer.ifPresent(
                observer -> observer.accept(new IdempotencyEvent(outcome, origin.operation(), origin.tenant(), age)));
    }

    /** When a call began; meaningful to this object only. */
    public long begin() {
        return observer.isPresent() ? ticker.getAsLong() : 0;
    }

    public void replayed(Call call, Bytes outcome, long begin) {
        if (observer.isPresent()) {
            String trace = OutcomeKind.trace(outcome).hex();
            Optional<String> firstTrace = Optional.of(trace).filter(ids -> !ids.isEmpty());
            publish(call, Outcome.REPLAYED, Optional.empty(), firstTrace, Optional.empty(), begin);
        }
    }

    /** A call did not run and got no result. */
    public void rejected(Call call, IdempotencyException rejection, long begin) {
        Optional<String> errorType = Optional.of(rejection.getClass().getName());
        publish(
                call,
                rejection.refusal().outcome(),
                Optional.of(rejection.refusal()),
                Optional.empty(),
                errorType,
                begin);
    }

    /** An attempt has ended, maybe with an exception of the named class. */
    void ended(Attempt attempt, Outcome outcome, Optional<String> errorType) {
        Outcome reported = attempt.call().hasKey() ? outcome : Outcome.UNGUARDED;
        publish(attempt.call(), reported, Optional.empty(), Optional.empty(), errorType, attempt.startedAt());
    }

    public void withoutKey(String operation, Optional<String> tenant) {
        if (observer.isPresent()) {
            observer.get().accept(new IdempotencyEvent(Outcome.UNGUARDED, operation, tenant, Duration.ZERO));
        }
    }

    /** Something became of a call, or of the one that had its key before. */
    public void publish(Call call, Outcome outcome, long begin) {
        publish(call, outcome, Optional.empty(), Optional.empty(), Optional.empty(), begin);
    }

    private void publish(
            Call call,
            Outcome outcome,
            Optional<Refusal> refusal,
            Optional<String> firstTrace,
            Optional<String> errorType,
            long begin) {
        if (observer.isPresent()) {
            IdempotencyEvent event = new IdempotencyEvent(
                    outcome,
                    refusal,
                    call.operation().name(),
                    call.origin().tenant(),
                    Duration.ofNanos(ticker.getAsLong() - begin),
                    firstTrace,
                    errorType);
            call.eventDelivery().execute(() -> observer.get().accept(event));
        }
    }
}
