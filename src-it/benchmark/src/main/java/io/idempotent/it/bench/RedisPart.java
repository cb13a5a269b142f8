// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.util.List;

/** First calls with Redis alone, beside the same scripts on Lettuce. */
final class RedisPart implements Part {
    @Override
    public void run(Setting setting) throws Exception {
        Grid ratios = new Grid();
        try (RedisUnderTest redis = RedisUnderTest.start();
                Contender library = GuardedShop.on(redis);
                Contender lettuce = LettuceScripts.on(redis)) {
            Way.warmUp(List.of(firstCalls(library), firstCalls(lettuce)));
            for (int callers : List.of(8, 32, 128)) {
                Load load = Load.of(callers, Rounds.SLICE);
                ratios.add(
                        "first calls",
                        callers + " callers",
                        Rounds.ratio(
                                setting.length(),
                                () -> slice(redis, library, load),
                                () -> slice(redis, lettuce, load)));
            }
        }
        ratios.publish(setting.report(), Page.INTERNALS, "Redis alone, compared with hand-written scripts on Lettuce");
    }

    private static double slice(RedisUnderTest redis, Contender contender, Load load) throws Exception {
        redis.empty();
        return firstCalls(contender).measure(contender::runs, load).perSecond();
    }

    private static Way firstCalls(Contender contender) {
        return Way.first(contender.name(), contender::call);
    }
}
