// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operation;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

import io.idempotent.WhenSucceeded;
import io.idempotent.internal.platform.Schedule;
import io.idempotent.internal.result.OutcomeFormat;
import io.idempotent.internal.store.NoRecords;
import io.idempotent.internal.store.ProvisionalClaim;
import io.idempotent.internal.store.TransactionGuard;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.EarlierFingerprints;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;
import org.jspecify.annotations.Nullable;

/**
 * One call of an idempotent method.
 *
 * @param operation what is called
 * @param digest the identity of its record
 * @param fingerprint what must not change under the key
 * @param fingerprintByName see {@link Reservation#fingerprintByName}
 * @param earlier its fingerprints under earlier rules
 * @param origin where it comes from, for people
 * @param retention how long its outcome is retained
 * @param schedule what is known of the timer that makes it
 * @param usableUntil until when its key may be used for the first time; empty for keys that do not expire
 * @param commitsAsync what {@link AsyncCommit} said when the call began
 * @param eventDelivery fires its events, or holds them back
 */
public record Call(
        Operation operation,
        Digest digest,
        Fingerprint fingerprint,
        Optional<Fingerprint> fingerprintByName,
        EarlierFingerprints earlier,
        Reservation.Origin origin,
        Duration retention,
        Schedule schedule,
        Optional<Instant> usableUntil,
        boolean commitsAsync,
        Executor eventDelivery) {

    /** A call that begins now. */
    public Call(
            Operation operation,
            Digest digest,
            Fingerprint fingerprint,
            Reservation.Origin origin,
            Duration retention,
            Optional<Instant> usableUntil) {
        this(
                operation,
                digest,
                fingerprint,
                Optional.empty(),
                EarlierFingerprints.NONE,
                origin,
                retention,
                Schedule.UNKNOWN,
                usableUntil,
                operation.asyncCommit().isOn(),
                Runnable::run);
    }

    /**
     * A call whose outcome is retained as long as the operation says.
     *
     * @param operation what is called
     * @param digest the identity of its record
     * @param fingerprint what must not change under the key
     * @param origin where it comes from, for people
     */
    public Call(Operation operation, Digest digest, Fingerprint fingerprint, Reservation.Origin origin) {
        this(operation, digest, fingerprint, origin, operation.definition().retention(), Optional.empty());
    }

    /** The same call, whose payload is compared by name, too. */
    public Call comparedByName(Fingerprint byName) {
        return new Call(
                operation,
                digest,
                fingerprint,
                Optional.of(byName),
                earlier,
                origin,
                retention,
                schedule,
                usableUntil,
                commitsAsync,
                eventDelivery);
    }

    /** The same call, which also matches a record that has one of these fingerprints. */
    public Call with(EarlierFingerprints others) {
        return new Call(
                operation,
                digest,
                fingerprint,
                fingerprintByName,
                others,
                origin,
                retention,
                schedule,
                usableUntil,
                commitsAsync,
                eventDelivery);
    }

    /** Returns the same call, made by a timer. */
    public Call on(Schedule timer) {
        return timed(retention, timer);
    }

    /** Returns the same call with another retention. Stores need whole milliseconds, and at least one. */
    public Call retainedFor(Duration time) {
        return timed(Duration.ofMillis(Math.max(1, time.toMillis())), schedule);
    }

    private Call timed(Duration time, Schedule timer) {
        return new Call(
                operation,
                digest,
                fingerprint,
                fingerprintByName,
                earlier,
                origin,
                time,
                timer,
                usableUntil,
                commitsAsync,
                eventDelivery);
    }

    /** The same call as an item of a batch. */
    public Call inBatch(Executor delivery) {
        return new Call(
                operation.inBatch(),
                digest,
                fingerprint,
                fingerprintByName,
                earlier,
                origin,
                retention,
                schedule,
                usableUntil,
                commitsAsync,
                delivery);
    }

    public boolean hasKey() {
        return !(operation.store() instanceof NoRecords);
    }

    /** The store of its operation, even if this call has no key. */
    public IdempotencyStore configuredStore() {
        return operation.store() instanceof NoRecords none ? none.replaced() : operation.store();
    }

    public Definition definition() {
        return operation.definition();
    }

    public Reservation reservation(Owner owner) {
        return new Reservation(
                digest,
                fingerprint,
                owner,
                operation.definition().lease(),
                retention,
                origin,
                operation.definition().recovery(),
                usableUntil,
                commitsAsync,
                fingerprintByName);
    }

    // How its end is recorded.

    /** It returned normally. */
    public Completion success(@Nullable Object result) {
        return hasKey() ? completion(operation.outcomes().returned(result), Optional.empty()) : Completion.FREE;
    }

    /** It failed, and its transaction commits or the failure is a result. */
    public Completion failure(Throwable failure) {
        return hasKey()
                ? completion(operation.outcomes().thrown(failure), OutcomeFormat.note(failure))
                : Completion.FREE;
    }

    /** What its claim records at first. If there is no result to store, a normal return has nothing to add. */
    public Completion presumed(Clock clock) {
        if (claimsProvisionally()) {
            return completion(ProvisionalClaim.at(clock.instant()), Optional.empty());
        }
        return operation.outcomes().returnsNothing() ? success(null) : gone();
    }

    public boolean claimsProvisionally() {
        return TransactionGuard.of(operation.store())
                .filter(TransactionGuard::mayRestart)
                .isPresent();
    }

    /** It has ended with an error response that duplicates do not get. */
    public Completion rejected() {
        return completion(operation.outcomes().rejected(), Optional.empty());
    }

    /** It succeeded, and its result cannot be stored. */
    public Completion gone() {
        return completion(operation.outcomes().gone(), Optional.empty());
    }

    /** Duplicates get its response. */
    public Completion answered(Bytes content) {
        return completion(operation.outcomes().answered(content), Optional.empty());
    }

    /** Returns one of its stored outcomes in clear text. */
    public Bytes decrypted(Bytes stored) {
        return operation.cipher().decrypt(digest, stored);
    }

    /** Applies a change to the clear text of one of its stored outcomes. */
    public Bytes amended(Bytes stored, UnaryOperator<Bytes> change) {
        return operation.cipher().encrypt(digest, change.apply(decrypted(stored)));
    }

    private Completion completion(Bytes outcome, Optional<String> failure) {
        return definition().whenSucceeded() == WhenSucceeded.RUN_AGAIN
                ? Completion.FREE
                : Completion.keep(operation.cipher().encrypt(digest, outcome), retention, failure);
    }
}
