// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Measures what Redis holds for a key, its share of the tables and the TTL included. */
final class MemoryPart implements Part {
    private static final int KEYS = 50_000;
    private static final int CALLERS = 32;

    /** A call with a key. */
    private interface Call {
        void with(Shop.Order order);
    }

    /** Where the build put a Redis with the allocator that Redis has unless it is built without. */
    private static final Path USUAL_ALLOCATOR = Path.of(System.getProperty("bench.redis", ""));

    /** What a key takes. */
    private record Found(String build, double full, double empty) {}

    @Override
    public void run(Setting setting) throws Exception {
        int keys = setting.length().scaled(KEYS);
        List<Found> found = new ArrayList<>();
        usualAllocator().ifPresent(redis -> found.add(measured(redis, keys)));
        found.add(measured(RedisUnderTest.start(), keys));
        setting.report()
                .publishedTable(
                        "Redis memory",
                        List.of("measurement", "result"),
                        List.of(List.of(
                                "bytes per record in Redis: result of 100 bytes / no result",
                                Series.number(found.get(0).full()) + " / "
                                        + Series.number(found.get(0).empty()))));
        setting.report()
                .table(
                        "Bytes a key in Redis, with its share of the tables and its TTL",
                        List.of("Redis", "result of 100 bytes", "without a result"),
                        found.stream()
                                .map(each ->
                                        List.of(each.build(), Series.number(each.full()), Series.number(each.empty())))
                                .toList());
    }

    /** It needs libraries that not every machine has. */
    private static Optional<RedisUnderTest> usualAllocator() {
        if (!USUAL_ALLOCATOR.toFile().setExecutable(true)) {
            return Optional.empty();
        }
        try {

            return Optional.of(RedisUnderTest.start(USUAL_ALLOCATOR));
        } catch (UncheckedIOException | IllegalStateException cannot) {
            System.out.println("  " + USUAL_ALLOCATOR + " does not run here: " + cannot.getMessage());
            return Optional.empty();
        }
    }

    private static Found measured(RedisUnderTest started, int keys) {
        try (RedisUnderTest redis = started;
                GuardedShop guarded = GuardedShop.on(redis)) {
            return new Found(
                    redis.build(),
                    bytes(redis, keys, guarded.shop()::order),
                    bytes(redis, keys, guarded.shop()::nothing));
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static double bytes(RedisUnderTest redis, int keys, Call call) throws Exception {
        redis.empty();
        call.with(new Shop.Order("warm-up", "C-1"));
        redis.empty();
        long before = redis.memory();
        AtomicInteger next = new AtomicInteger();
        Load.of(CALLERS, Duration.ofMinutes(5)).until(() -> next.get() >= keys, (caller, number) -> {
            int key = next.getAndIncrement();
            if (key < keys) {
                call.with(new Shop.Order("key-" + key, "C-1"));
            }
        });
        if (redis.size() != keys) {
            throw new IllegalStateException("Redis holds " + redis.size() + " keys, not " + keys);
        }
        return (double) (redis.memory() - before) / keys;
    }
}
