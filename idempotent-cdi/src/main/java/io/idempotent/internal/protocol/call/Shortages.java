// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.call;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Remembers the sources whose pools keep running out of connections. If the callers themselves hold all connections, no
 * read can start until one of them gives up, and so each wait for a read stalls them all. Thread-safe.
 */
final class Shortages {
    /** The time for which callers wait only briefly after a repeated late read. */
    private static final Duration BACK_OFF = Duration.ofSeconds(10);

    /** A shortage has ended if no read has been late for this time, which includes a back-off. */
    private static final Duration MEMORY = BACK_OFF.multipliedBy(2);

    private final LongSupplier ticker;
    private final Map<Object, Shortage> bySource = new ConcurrentHashMap<>();

    /**
     * The late reads of one source.
     *
     * @param readStartedAt identifies the last late read, on which several callers can give up
     * @param lateAt when the first caller gave up on that read
     * @param isRepeated whether an earlier read was late, too
     * @param waitedInVain the longest time for which a caller has gone on waiting for such a read without success
     */
    private record Shortage(long readStartedAt, long lateAt, boolean isRepeated, Duration waitedInVain) {}

    Shortages(LongSupplier ticker) {
        this.ticker = ticker;
    }

    /** Notes that a caller has given up on a read that it can do without. */
    void noteLateRead(Object source, long readStartedAt) {
        long now = ticker.getAsLong();
        bySource.values().removeIf(shortage -> !isWithin(MEMORY, shortage));
        bySource.merge(
                source,
                new Shortage(readStartedAt, now, false, Duration.ZERO),
                (earlier, any) -> earlier.readStartedAt() == readStartedAt || backsOff(earlier)
                        ? earlier
                        : new Shortage(readStartedAt, now, true, earlier.waitedInVain()));
    }

    /** Notes that a caller has gone on waiting for a late read, and has given up after the given time. */
    void noteWaitInVain(Object source, long readStartedAt, Duration time) {
        noteLateRead(source, readStartedAt);
        bySource.computeIfPresent(
                source, (any, last) -> new Shortage(last.readStartedAt(), last.lateAt(), last.isRepeated(), time));
    }

    /** Returns whether callers should wait only briefly for a read. One late read is not enough for that. */
    boolean backsOff(Object source) {
        Shortage shortage = bySource.get(source);
        return shortage != null && backsOff(shortage);
    }

    private boolean backsOff(Shortage shortage) {
        return shortage.isRepeated() && isWithin(BACK_OFF, shortage);
    }

    /** Returns whether a wait of the given time has already been in vain during the current shortage. */
    boolean outlasts(Object source, Duration time) {
        Shortage shortage = bySource.get(source);
        return shortage != null
                && isWithin(MEMORY, shortage)
                && shortage.waitedInVain().compareTo(time) >= 0;
    }

    private boolean isWithin(Duration time, Shortage shortage) {
        return ticker.getAsLong() - shortage.lateAt() < time.toNanos();
    }
}
