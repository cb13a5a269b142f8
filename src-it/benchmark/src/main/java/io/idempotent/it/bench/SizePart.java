// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.params.SetParams;

/** Figure 8, in Redis: whether a call costs more where millions of keys are stored. */
final class SizePart implements Part {
    private static final int KEYS = 5_000_000;
    private static final int AT_ONCE = 50_000;
    private static final int CALLERS = 32;
    private static final AtomicLong FRESH = new AtomicLong();

    /** As large as ours with a result of 100 bytes. */
    private static final byte[] RECORD = new byte[124];

    private static final int NAME_LENGTH = 43;

    /** A Redis, and the library on it. */
    private record Side(RedisUnderTest redis, GuardedShop shop, Measured measured) {
        Side measuredAnew() {
            return new Side(redis, shop, new Measured());
        }

        void measure(Duration length) throws Exception {
            String name = "size-" + FRESH.incrementAndGet() + "-";
            measured.slice(
                    Load.of(CALLERS, length), redis, (caller, number) -> shop.call(name + caller + "-" + number));
        }
    }

    @Override
    public void run(Setting setting) throws Exception {
        int keys = setting.length().scaled(KEYS);
        try (RedisUnderTest empty = RedisUnderTest.start(
                        Files.createDirectories(setting.directory().resolve("empty")));
                RedisUnderTest full = RedisUnderTest.start(
                        Files.createDirectories(setting.directory().resolve("full")));
                GuardedShop onEmpty = GuardedShop.on(empty);
                GuardedShop onFull = GuardedShop.on(full)) {
            fill(full.control(), keys);
            measure(setting, keys, new Side(empty, onEmpty, new Measured()), new Side(full, onFull, new Measured()));
        }
    }

    private static void measure(Setting setting, int keys, Side warmFew, Side warmMany) throws Exception {
        Duration slice = setting.length().slice(6, 2);
        round(warmFew, warmMany, slice);
        Side few = warmFew.measuredAnew();
        Side many = warmMany.measuredAnew();
        for (int round = 0; round < setting.length().rounds(); round++) {
            round(few, many, slice);
        }
        // A round is two slices of each, there and back again.
        Series ratio =
                pairs(many.measured().perSecond()).over(pairs(few.measured().perSecond()));
        setting.report()
                .add(Figure.atLeast(
                        8,
                        "first calls with " + keys + " stored keys, to those on an empty Redis",
                        "",
                        ratio.median(),
                        0.9,
                        CALLERS + " callers; ratios " + ratio.text() + "; Redis CPU µs a call "
                                + many.measured().redis().text() + " and "
                                + few.measured().redis().text()));
    }

    private static void round(Side few, Side many, Duration slice) throws Exception {
        for (Side side : Series.thereAndBack(List.of(few, many))) {
            if (side == few) {
                few.redis().empty();
            }
            side.measure(slice.dividedBy(2));
        }
    }

    private static Series pairs(Series slices) {
        List<Double> each = slices.values();
        return new Series(IntStream.range(0, each.size() / 2)
                .mapToObj(i -> (each.get(2 * i) + each.get(2 * i + 1)) / 2)
                .toList());
    }

    private static void fill(Jedis redis, int keys) {
        try (Pipeline pipeline = redis.pipelined()) {
            for (int i = 1; i <= keys; i++) {
                pipeline.set(
                        ByteBuffer.allocate(NAME_LENGTH).putInt(i).array(),
                        RECORD,
                        SetParams.setParams().px(7_200_000L + i));
                if (i % AT_ONCE == 0) {
                    pipeline.sync();
                }
            }
        }
        // A table that has grown moves to its new place a little with each look. That must not fall into the measuring.
        byte[][] looks = new byte[AT_ONCE][];
        Arrays.fill(looks, ByteBuffer.allocate(NAME_LENGTH).putInt(1).array());
        for (int i = 0; i < keys; i += AT_ONCE) {
            redis.exists(looks);
        }
        // The library's probe leaves some that have ended, until Redis finds them.
        if (redis.dbSize() < keys) {
            throw new IllegalStateException("Redis holds " + redis.dbSize() + " keys");
        }
    }
}
