// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import io.idempotent.IdempotencyEvent;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.TransactionLostException;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.value.outcome.OutcomeKind;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Reservation;

/**
 * Publishes an {@link IdempotencyEvent} for the outcome of each call. If nothing observes the events, the publisher
 * does not read the clock. Thread-safe.
 */
public final class EventPublisher {
    /** A publisher that does nothing, for applications that do not observe events. */
    public static final EventPublisher NONE = new EventPublisher(Optional.empty(), System::nanoTime);

    private final Optional<Consumer<IdempotencyEvent>> observer;
    private final LongSupplier ticker;

    /**
     * Creates a publisher.
     *
     * @param observer receives each event and must not throw; empty if nothing observes the events
     * @param ticker the clock that measures the duration of calls, in nanoseconds
     */
    public EventPublisher(Optional<Consumer<IdempotencyEvent>> observer, LongSupplier ticker) {
        this.observer = observer;
        this.ticker = ticker;
    }

    /**
     * Publishes an event for a record that no running call of this process owns, for example after reconciliation.
     *
     * @param outcome the outcome to report
     * @param origin the operation and tenant of the call that created the record
     * @param age how long ago the key was reserved
     */
    public void publish(Outcome outcome, Reservation.Origin origin, Duration age) {
        observer.ifPresent(
                observer -> observer.accept(new IdempotencyEvent(outcome, origin.operation(), origin.tenant(), age)));
    }

    /**
     * Returns the current time, which the caller later passes to this publisher as the start time of a call. The value
     * has no meaning elsewhere.
     */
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

    /** Publishes that a call was rejected, so that it neither ran nor got a result. */
    public void rejected(Call call, IdempotencyException rejection, long begin) {
        Optional<String> errorType = Optional.of(rejection.getClass().getName());
        // Operators are paged for the outcome UNAVAILABLE. A lost transaction is usually a conflict, and no outage.
        Outcome outcome = rejection instanceof TransactionLostException
                ? Outcome.REFUSED
                : rejection.refusal().outcome();
        publish(call, outcome, Optional.of(rejection.refusal()), Optional.empty(), errorType, begin);
    }

    /** Publishes that an attempt has ended. {@code errorType} is the class name of its exception, if it had one. */
    void ended(Attempt attempt, Outcome outcome, Optional<String> errorType) {
        Outcome reported = attempt.call().hasKey() ? outcome : Outcome.UNGUARDED;
        publish(attempt.call(), reported, Optional.empty(), Optional.empty(), errorType, attempt.startedAt());
    }

    public void withoutKey(String operation, Optional<String> tenant) {
        if (observer.isPresent()) {
            observer.get().accept(new IdempotencyEvent(Outcome.UNGUARDED, operation, tenant, Duration.ZERO));
        }
    }

    /**
     * Publishes an {@link IdempotencyEvent} with the given outcome. The outcome may be that of this call, or that of an
     * earlier attempt with the same key.
     */
    void publish(Call call, Outcome outcome, long begin) {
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
            call.source().eventDelivery().execute(() -> observer.get().accept(event));
        }
    }
}
