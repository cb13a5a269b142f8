// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;

import io.idempotent.internal.protocol.store.LruMaps;
import io.idempotent.internal.support.settings.LogThrottle;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Reservation;

/**
 * Warns if a transaction keeps a key locked for longer than the key's lease. No retry can take such a key over, and each
 * is rejected as "in progress", although the first call may have crashed long ago. Thread-safe.
 */
public final class LockedKeys {
    private static final int MAX_KEYS = 1000;

    /**
     * When this node first found each key locked. A claim's uncommitted row is invisible and has no lease, so only a
     * later retry can show how long its lock has lasted.
     */
    private final Map<Digest, Long> lockedSince = LruMaps.create(MAX_KEYS);

    private final LongSupplier ticker;
    private final LogThrottle throttle;

    /** Whether any key was ever found locked. Until then, calls need not touch the shared map. */
    private volatile boolean hasKeys;

    LockedKeys(LongSupplier ticker) {
        this.ticker = ticker;
        this.throttle = new LogThrottle(ticker);
    }

    /**
     * Reports that another transaction has locked a key whose record would be retained after a commit. If the key is
     * found locked again within that retention, no call with this key has committed in between.
     */
    void foundLocked(Reservation call) {
        hasKeys = true;
        long now = ticker.getAsLong();
        Duration lockedFor = Duration.ofNanos(now - lockedSince.computeIfAbsent(call.digest(), any -> now));
        if (lockedFor.compareTo(call.retention()) >= 0) {
            lockedSince.put(call.digest(), now);
        } else if (lockedFor.compareTo(call.lease()) > 0) {
            foundLockedAfterLease(call);
        }
    }

    /** Reports that another transaction has locked a row whose lease has expired. */
    public void foundLockedAfterLease(Reservation call) {
        String operation = call.origin().operation();
        if (throttle.isDue(operation)) {
            Warnings.log(new Problem(
                    Message.LOCKED_AFTER_LEASE,
                    "operation '" + operation + "'",
                    "a key stays locked after its lease, so its retries are rejected as in progress. Unless its call is"
                            + " still running, the likely cause is a prepared XA transaction that waits for recovery"
                            + " (docs/operations/runbooks.md#xa-recovery), or the open transaction of a frozen node"
                            + " (docs/operations/runbooks.md#a-frozen-or-disconnected-node)"));
        }
    }

    /** Reports that a key is not locked any more, so that a later lock counts from its own start. */
    void foundUnlocked(Digest digest) {
        if (hasKeys) {
            lockedSince.remove(digest);
        }
    }
}
