// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import io.idempotent.internal.store.redis.Scripts.Step;
import io.idempotent.spi.Renewal;
import org.jspecify.annotations.Nullable;
import org.redisson.client.RedisConnectionException;
import org.redisson.client.RedisException;
import org.redisson.client.RedisTimeoutException;

/**
 * Renews many leases in Redis at once. The leases are divided into groups, one Lua script renews each group, and all
 * scripts are sent together. If a script gets no reply, only the leases of its group are reported as unknown.
 *
 * <p>Groups do not work behind a proxy that spreads records over several Redis nodes. Such a proxy rejects a script
 * whose records are on different nodes, or runs it only on the node of the first record. Therefore a lease is retried
 * in a script of its own if its group was rejected, or if the lease was reported as lost. If such a retry succeeds,
 * this class stops forming groups. Thread-safe.
 */
final class RedisRenewal {
    /**
     * The maximum number of leases that one script renews. The limit exists because Redis serves no other client while
     * a script runs. Renewing this many leases takes less than a millisecond.
     */
    static final int MAX_PER_SCRIPT = 200;

    /**
     * The group size for a cluster: one lease per script. A script may access only one cluster slot, and the records
     * are spread over all slots.
     */
    static final int ONE_SLOT_EACH = 1;

    private final BiFunction<List<Step>, Long, List<CompletableFuture<@Nullable List<?>>>> sender;
    private final Scripts scripts;
    private final BooleanSupplier isCluster;
    private final Duration timeout;
    private volatile int groupSize = MAX_PER_SCRIPT;

    /**
     * Creates an instance that sends its scripts through the given function.
     *
     * @param sender sends several script calls together, and returns their replies in the same order. Its second
     *     argument is the deadline, as a value of {@code System.nanoTime()}
     * @param isCluster whether one script can renew only the leases of one slot
     */
    RedisRenewal(
            BiFunction<List<Step>, Long, List<CompletableFuture<@Nullable List<?>>>> sender,
            Scripts scripts,
            BooleanSupplier isCluster,
            Duration timeout) {
        this.sender = sender;
        this.scripts = scripts;
        this.isCluster = isCluster;
        this.timeout = timeout;
    }

    /** Renews the leases, and returns one result for each, in the order of the renewals. */
    List<Renewal.Answer> renew(List<Renewal> renewals) {
        int together = groupSize;
        if (together == ONE_SLOT_EACH || isCluster.getAsBoolean()) {
            return askEach(renewals);
        }
        // Renew the leases in groups, with one script per group. If Redis rejects a group's script, its leases get the
        // provisional result LOST. Each lease with that result is then retried in a script of its own.
        List<Renewal.Answer> results = new ArrayList<>(ask(splitIntoGroups(renewals, together), Renewal.Answer.LOST));
        List<Integer> lost = IntStream.range(0, results.size())
                .filter(i -> results.get(i) == Renewal.Answer.LOST)
                .boxed()
                .toList();
        if (!lost.isEmpty()) {
            List<Renewal.Answer> alone =
                    askEach(lost.stream().map(renewals::get).toList());
            if (alone.contains(Renewal.Answer.CONFIRMED)) {
                groupSize = ONE_SLOT_EACH;
            }
            for (int i = 0; i < alone.size(); i++) {
                results.set(lost.get(i), alone.get(i));
            }
        }
        return results;
    }

    private List<Renewal.Answer> askEach(List<Renewal> renewals) {
        return ask(splitIntoGroups(renewals, ONE_SLOT_EACH), Renewal.Answer.UNKNOWN);
    }

    private static List<List<Renewal>> splitIntoGroups(List<Renewal> renewals, int together) {
        List<List<Renewal>> groups = new ArrayList<>();
        for (int from = 0; from < renewals.size(); from += together) {
            groups.add(renewals.subList(from, Math.min(from + together, renewals.size())));
        }
        return groups;
    }

    /**
     * Sends one renewal script for each group, and returns one result per lease. If Redis rejects a script, all leases
     * of its group get the result {@code whenRejected}.
     */
    private List<Renewal.Answer> ask(List<List<Renewal>> groups, Renewal.Answer whenRejected) {
        long until = System.nanoTime() + timeout.toNanos();
        List<CompletableFuture<@Nullable List<?>>> replies =
                sender.apply(groups.stream().map(scripts::renew).toList(), until);
        awaitAll(replies, until);
        List<Renewal.Answer> results = new ArrayList<>();
        for (int i = 0; i < groups.size(); i++) {
            results.addAll(readResults(replies.get(i), groups.get(i).size(), whenRejected));
        }
        return results;
    }

    private static void awaitAll(List<CompletableFuture<@Nullable List<?>>> replies, long until) {
        try {
            CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
                    .get(until - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (Throwable failure) {
            RedisSender.debug("Not all leases could be renewed", failure);
        }
    }

    private static List<Renewal.Answer> readResults(
            CompletableFuture<@Nullable List<?>> reply, int asked, Renewal.Answer whenRejected) {
        if (!reply.isDone()) {
            return Collections.nCopies(asked, Renewal.Answer.UNKNOWN);
        }
        try {
            return Objects.requireNonNull(reply.join()).stream()
                    .map(RedisRenewal::result)
                    .toList();
        } catch (RuntimeException failure) {
            return Collections.nCopies(
                    asked, isRejection(RedisSender.unwrapped(failure)) ? whenRejected : Renewal.Answer.UNKNOWN);
        }
    }

    private static Renewal.Answer result(Object part) {
        if (part instanceof byte[]) {
            return Renewal.Answer.CONFIRMED;
        }
        return part.equals(0L) ? Renewal.Answer.LOST : Renewal.Answer.UNKNOWN;
    }

    private static boolean isRejection(Throwable failure) {
        return failure instanceof RedisException
                && !(failure instanceof RedisTimeoutException || failure instanceof RedisConnectionException);
    }
}
