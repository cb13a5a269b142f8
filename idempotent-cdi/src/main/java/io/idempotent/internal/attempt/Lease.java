// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.attempt;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * What one attempt knows of its own lease. It counts from the moment before a request was sent, on a monotonic clock, so it never
 * expires later here than in the store. A confirmation that comes after it has expired does not bring it back. Thread-safe.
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

    /** Whether a third of the lease is over; if a renewal got no reply, the next is due after a tenth. */
    synchronized boolean isDue() {
        return firstRenewal == FirstRenewal.REQUESTED || isUnconfirmedFor(lengthNanos / 3);
    }

    /** Whether half the time until it is due is over, so that it may go along with one that is. */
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

    /** Makes the first renewal due now. */
    synchronized void renewSoon() {
        if (firstRenewal == FirstRenewal.WHEN_DUE) {
            firstRenewal = FirstRenewal.REQUESTED;
        }
    }

    synchronized void asked(long at) {
        lastAsked = at;
    }

    /** Replies may overtake each other: what was confirmed for longer stays so. */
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
