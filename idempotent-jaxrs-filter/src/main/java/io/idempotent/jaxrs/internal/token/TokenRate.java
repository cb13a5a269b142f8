// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.token;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Limits how many one-time tokens each caller gets from this node. A caller can get {@code perMinute} tokens at once,
 * and that allowance refills over one minute. The number of tracked callers is limited, and the least recently seen
 * caller is evicted first. This class is thread-safe.
 */
public final class TokenRate {
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    private final long nanosPerToken;
    private final int callers;
    private final LongSupplier nanos;
    private final Map<Caller, Long> fullAt = new LinkedHashMap<>(16, 0.75f, true);

    public TokenRate(int perMinute, int callers, LongSupplier nanos) {
        this.nanosPerToken = MINUTE / perMinute;
        this.callers = callers;
        this.nanos = nanos;
    }

    /** Identifies a caller for the rate limit, by tenant and principal name. */
    public record Caller(Optional<String> tenant, String principal) {}

    /**
     * Takes one token from the caller's allowance and returns empty. If the allowance is used up, it returns how long
     * the caller must wait instead.
     */
    public synchronized Optional<Duration> takeOrGetDelay(Caller caller) {
        long now = nanos.getAsLong();
        Long known = fullAt.get(caller);
        long from = known == null || known - now < 0 ? now : known;
        long after = from + nanosPerToken;
        if (after - now > MINUTE) {
            return Optional.of(Duration.ofNanos(after - now - MINUTE));
        }
        fullAt.put(caller, after);
        forgetOldest();
        return Optional.empty();
    }

    public synchronized int size() {
        return fullAt.size();
    }

    private void forgetOldest() {
        if (fullAt.size() > callers) {
            fullAt.remove(fullAt.keySet().iterator().next());
        }
    }
}
