// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;
import org.jspecify.annotations.Nullable;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisException;

/**
 * The application's own client. Its producer fails as long as Redis is down, or the service that has Redis' password. The
 * producer is then called again soon. But a producer that throws after {@code Redisson.create} leaves a running
 * client behind, which nobody can shut down. Such a producer is called more rarely, until the bean exists.
 */
final class ClientBean implements Supplier<RedissonClient> {
    /** A failure is repeated for this time even in an outage, because each try can take seconds. */
    private static final Duration OUTAGE_DELAY = Duration.ofMillis(500);

    /** The delay after any other failure that has left no client running. It does not grow, as the cause may pass. */
    private static final Duration FAILURE_DELAY = Duration.ofSeconds(5);

    private static final Duration FIRST_BACKOFF = Duration.ofSeconds(2);

    private static final int BACKOFF_FACTOR = 4;

    /** Limits how long Redis stays unused after an outage. A broken producer leaks one client in each such period. */
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(5);

    private final Supplier<RedissonClient> producer;
    private final BooleanSupplier hasInstance;
    private final LongSupplier ticker;
    private volatile Duration backoff = FIRST_BACKOFF;
    private volatile @Nullable Failure failure;
    private volatile @Nullable RedissonClient client;

    /**
     * Creates the supplier without calling the producer.
     *
     * @param hasInstance returns whether the container already has the client, so that getting it can leak nothing
     */
    ClientBean(Supplier<RedissonClient> producer, BooleanSupplier hasInstance, LongSupplier ticker) {
        this.producer = producer;
        this.hasInstance = hasInstance;
        this.ticker = ticker;
    }

    /** Returns the client. Throws the producer's last exception if it is too early to call the producer again. */
    @Override
    public synchronized RedissonClient get() {
        RedissonClient known = client;
        if (known != null) {
            return known;
        }
        Failure last = failure;
        if (last != null && !hasInstance.getAsBoolean()) {
            boolean hasLeaked = last.hasLeftClientRunning();
            Duration delay = hasLeaked ? backoff : last.delayWithoutLeak();
            if (ticker.getAsLong() - last.at() < delay.toNanos()) {
                throw last.cause();
            }
            if (hasLeaked) {
                Duration longer = backoff.multipliedBy(BACKOFF_FACTOR);
                backoff = longer.compareTo(MAX_BACKOFF) < 0 ? longer : MAX_BACKOFF;
                warnOfBackoff(last.cause());
            }
        }
        return produce();
    }

    private RedissonClient produce() {
        Set<Thread> earlierThreads = findRedissonThreads();
        try {
            RedissonClient bean = producer.get();
            // A bean with a normal scope is produced only by its first call.
            bean.getConfig();
            client = bean;
            failure = null;
            return bean;
        } catch (RuntimeException thrown) {
            Set<Thread> newThreads = findRedissonThreads();
            newThreads.removeAll(earlierThreads);
            failure = new Failure(thrown, ticker.getAsLong(), newThreads);
            throw thrown;
        }
    }

    /** A client's threads belong to the group of the thread that has created the client. */
    private static Set<Thread> findRedissonThreads() {
        Thread[] ofThisGroup = new Thread[2 * Thread.activeCount() + 1];
        int count = Thread.enumerate(ofThisGroup);
        Set<Thread> found = new HashSet<>();
        for (int i = 0; i < count; i++) {
            if (ofThisGroup[i].getName().startsWith("redisson-")) {
                found.add(ofThisGroup[i]);
            }
        }
        return found;
    }

    /** Names only the class of the exception, because its message may contain a password. */
    private void warnOfBackoff(RuntimeException cause) {
        Warnings.log(
                new Problem(
                        Message.REDISSON_PRODUCER_FAILED,
                        "RedissonClient",
                        "the bean's producer threw " + cause.getClass().getName()
                                + ", and may have left a client running."
                                + " If it fails like that again, Redis counts as down for " + backoff.toSeconds()
                                + " more seconds."
                                + " Let the producer only return Redisson.create(config), move other work elsewhere, and restart"));
    }

    private record Failure(RuntimeException cause, long at, Set<Thread> startedThreads) {
        /**
         * Returns whether a client of this try still runs. The exception does not show that: a client that connects
         * lazily fails at its first command and keeps running, and a producer can fail before it has a client.
         */
        boolean hasLeftClientRunning() {
            return startedThreads.stream().anyMatch(Thread::isAlive);
        }

        Duration delayWithoutLeak() {
            boolean isOutage = Problem.causes(cause).anyMatch(RedisException.class::isInstance);
            return isOutage ? OUTAGE_DELAY : FAILURE_DELAY;
        }
    }
}
