// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.idempotent.AlreadySucceededException;
import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.bridge.Requester;
import io.idempotent.internal.protocol.CallDriver.Caller;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.store.ProvisionalClaim;
import io.idempotent.internal.value.outcome.OutcomeKind;
import io.idempotent.internal.value.outcome.OutcomeWithResponse;
import io.idempotent.spi.Bytes;

/**
 * Decides whether a call runs, gets a replay or is rejected. Thread-safe.
 *
 * <p>The call passes a chain of {@link Admission}s. Without any feature, {@link HeldKeys} looks at the calling thread,
 * {@link StoreClient} asks the store, and {@link AttemptStarter} decides by the reply.
 */
public record Gate(Supplier<Optional<Transaction>> transactions, LongSupplier ticker, Admission chain) {
    private static final Clock CLOCK = Clock.systemUTC();

    /** The decision for a call that is not rejected. */
    public sealed interface Decision {
        /**
         * The call has acquired its key, so its method runs.
         *
         * @param tookOver whether the key was taken over from an earlier attempt whose end was never recorded
         */
        record Run(Attempt attempt, boolean tookOver) implements Decision {}

        /** The call is a duplicate, and gets the stored outcome of the first call. */
        record Replay(Bytes outcome, Requester requester) implements Decision {}

        /** An enclosing call on this thread has the same key, so the method runs as a part of that call's attempt. */
        record Join() implements Decision {}

        /** The call returns at once, without a result. */
        record Skip(Optional<Exception> rejection) implements Decision {}
    }

    /** The ways in which a call can reach the gate. */
    public enum Entry {
        /** A single call, which claims its key if it joins a transaction. */
        CALL,
        /**
         * A single call that always reserves its key. For example, the key of an HTTP request must stay held after the
         * transaction, until the response is known.
         */
        RESERVING_CALL,
        /** An item of a batch. It never waits inside a transaction, because the batch holds the keys of other items. */
        BATCH_ITEM
    }

    /** Returns the decision for a call, or throws its rejection. */
    public Decision admit(Call call, Entry entry, Caller caller, long begin) {
        return chain.admit(createRequest(call, entry, caller, begin));
    }

    public KeyRequest createRequest(Call call, Entry entry, Caller caller, long begin) {
        return new KeyRequest(
                call,
                entry,
                caller,
                begin,
                transactions.get(),
                call.freshOwner(),
                entry != Entry.RESERVING_CALL,
                false,
                ticker.getAsLong());
    }

    /**
     * Replays or rejects a call whose key has the record of a finished call. This also applies with
     * {@code whenSucceeded = RUN_AGAIN}. That setting leaves no records itself, but a record from before it was chosen
     * still prevents a second run.
     */
    public static Decision replay(Call call, Bytes outcome) {
        Optional<Instant> unfinishedSince = ProvisionalClaim.timeOf(outcome);
        if (unfinishedSince.isPresent()) {
            ProvisionalClaim.warn(call.operation().warnings());
            Instant heldUntil = unfinishedSince.get().plus(call.definition().maximumHold());
            if (heldUntil.isAfter(CLOCK.instant())) {
                throw CallRejections.inProgress(call, call.definition().retryAfter());
            }
            throw IdempotencyException.of(Refusal.FAILED, call.operation().name());
        }
        if (PendingResponse.find(call, outcome).isPresent()) {
            throw CallRejections.inProgress(call, OutcomeWithResponse.RESPONSE_TIMEOUT);
        }
        if (call.definition().whenSucceeded() == WhenSucceeded.REPLAY) {
            return CallerCheck.replay(call, outcome);
        }
        throw OutcomeKind.isFailure(outcome)
                ? IdempotencyException.of(Refusal.FAILED, call.operation().name())
                : new AlreadySucceededException(call.operation().name());
    }
}
