// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.memory;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

import io.idempotent.Recovery;
import io.idempotent.internal.reconcile.InDoubtRecords.InDoubtRecord;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;

/**
 * A record; without an outcome and a doubt it is in progress.
 *
 * @param digest which
 * @param fingerprint what must not change under the key
 * @param owner whose
 * @param reservation how it was reserved; empty for one that was completed after it had gone
 * @param outcome what duplicates are answered from
 * @param doubt since when and why it is not known what became of it
 * @param reservedAtNanos when it was reserved
 * @param endsAtNanos when its lease or its retention ends
 */
record Entry(
        Digest digest,
        Fingerprint fingerprint,
        Owner owner,
        Optional<Reservation> reservation,
        Optional<Bytes> outcome,
        Optional<Open> doubt,
        long reservedAtNanos,
        long endsAtNanos) {

    /** A doubt, and when the application is to be asked about it. */
    record Open(Doubt reason, long sinceNanos, long askAtNanos, int timesAsked) {}

    static Entry inProgress(Reservation reservation, long now) {
        return new Entry(
                reservation.digest(),
                reservation.fingerprint(),
                reservation.owner(),
                Optional.of(reservation),
                Optional.empty(),
                Optional.empty(),
                now,
                now + reservation.lease().toNanos());
    }

    static Entry done(Optional<Reservation> reservation, Hold hold, Bytes outcome, long endsAt) {
        return new Entry(
                hold.digest(),
                hold.fingerprint(),
                hold.owner(),
                reservation,
                Optional.of(outcome),
                Optional.empty(),
                0,
                endsAt);
    }

    boolean heldBy(Owner attempt) {
        return owner.equals(attempt) && isUnfinished() && doubt.isEmpty();
    }

    boolean isUnfinished() {
        return outcome.isEmpty();
    }

    boolean mayComplete(Owner attempt) {
        return owner.equals(attempt) && doubt.isEmpty();
    }

    boolean lapsesIntoDoubt() {
        return isUnfinished()
                && reservation
                        .filter(asked -> asked.recovery() == Recovery.RECONCILE)
                        .isPresent();
    }

    Entry until(long nanos) {
        return new Entry(digest, fingerprint, owner, reservation, outcome, doubt, reservedAtNanos, nanos);
    }

    Entry inDoubt(Doubt reason, Duration askAfter, long now) {
        return open(new Open(reason, now, now + askAfter.toNanos(), 0));
    }

    long dueIn(long now) {
        return doubt.orElseThrow().askAtNanos() - now;
    }

    Entry askedAgainAt(long nanos, int timesAsked) {
        Open open = doubt.orElseThrow();
        return open(new Open(open.reason(), open.sinceNanos(), nanos, timesAsked));
    }

    /** With a new owner: the former one must not take it for its own success. */
    Entry foundDone(Bytes found, long now) {
        return done(
                reservation,
                new Hold(digest, fingerprint, Owner.fresh(), OptionalLong.empty()),
                found,
                now + reservation.orElseThrow().retention().toNanos());
    }

    InDoubtRecord seen(Instant at, long now) {
        Open open = doubt.orElseThrow();
        return new InDoubtRecord(
                new Hold(digest, fingerprint, owner, OptionalLong.empty()),
                reservation.orElseThrow().origin(),
                at.minusNanos(now - reservedAtNanos),
                at.minusNanos(now - open.sinceNanos()),
                at,
                open.reason(),
                open.timesAsked());
    }

    private Entry open(Open open) {
        return new Entry(
                digest, fingerprint, owner, reservation, outcome, Optional.of(open), reservedAtNanos, endsAtNanos);
    }
}
