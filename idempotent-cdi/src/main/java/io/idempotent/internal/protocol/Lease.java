// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Tracks on this node when the lease of one attempt expires. This node counts the lease on a monotonic clock, from just
 * before it asked the store. The store starts counting later, so the lease never expires there while this node still
 * relies on it. A renewal that is confirmed after the expiry does not revive the lease. Thread-safe.
 */
final class Lease {
    private final LongSupplier ticker;
    private final long lengthNanos;
    private long confirmedUntil;
    private long lastAsked;
    private boolean lost;
    private FirstRenewal firstRenewal = FirstRenewal.WHEN_DUE;

    private enum FirstRenewal {
        WHEN_DUE,
        REQUESTED,
        CONFIRMED
    }

    Lease(LongSupplier ticker, Duration length, long askedAt) {
        this.ticker = ticker;
        this.lengthNanos = length.toNanos();
        this.confirmedUntil = askedAt + lengthNanos;
        this.lastAsked = askedAt;
    }

    synchronized boolean isHeld() {
        return !lost && ticker.getAsLong() - confirmedUntil < 0;
    }

    /**
     * Returns whether a renewal is due: it was requested, or a third of the lease has passed since the last
     * confirmation. A renewal that got no reply is repeated after a tenth of the lease.
     */
    synchronized boolean isDue() {
        return firstRenewal == FirstRenewal.REQUESTED || isUnconfirmedFor(lengthNanos / 3);
    }

    /**
     * Returns whether at least half of the interval between two renewals has passed. Such a lease may be renewed early,
     * in the same request as another lease that is due.
     */
    synchronized boolean isNearlyDue() {
        return firstRenewal == FirstRenewal.REQUESTED || isUnconfirmedFor(lengthNanos / 6);
    }

    private boolean isUnconfirmedFor(long nanos) {
        long now = ticker.getAsLong();
        long sinceConfirmed = now - (confirmedUntil - lengthNanos);
        return sinceConfirmed >= nanos && now - lastAsked >= lengthNanos / 10;
    }

    synchronized boolean wasRenewed() {
        return firstRenewal == FirstRenewal.CONFIRMED;
    }

    /** Requests the first renewal of the lease immediately, instead of after a third of the lease. */
    synchronized void renewSoon() {
        if (firstRenewal == FirstRenewal.WHEN_DUE) {
            firstRenewal = FirstRenewal.REQUESTED;
        }
    }

    synchronized void asked(long at) {
        lastAsked = at;
    }

    /**
     * Extends the lease after the store has confirmed a renewal. Replies can arrive out of order, so the expiry never
     * moves back.
     */
    synchronized void confirmed(long askedAt) {
        firstRenewal = FirstRenewal.CONFIRMED;
        long until = askedAt + lengthNanos;
        if (isHeld() && until - confirmedUntil > 0) {
            confirmedUntil = until;
        }
    }

    synchronized void lose() {
        lost = true;
    }
}
