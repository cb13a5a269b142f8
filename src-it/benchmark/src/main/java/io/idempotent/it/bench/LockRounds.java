// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** The slices of all locks under one {@link Contention}. Unlike {@link Rounds}, a round has more than two rivals. */
record LockRounds(Map<String, List<Contention.Result>> slicesByLock) {
    /** Each round measures every lock once, and every other round has the reverse order. */
    static LockRounds measure(List<LockUnderTest> locks, Contention contention, int rounds) throws Exception {
        Map<String, List<Contention.Result>> slices = new LinkedHashMap<>();
        List<LockUnderTest> order = new ArrayList<>(locks);
        for (int round = 0; round < Math.max(1, rounds); round++) {
            for (LockUnderTest lock : order) {
                slices.computeIfAbsent(lock.name(), any -> new ArrayList<>()).add(contention.measure(lock));
            }
            Collections.reverse(order);
        }
        return new LockRounds(slices);
    }

    Series rate(String lock) {
        return series(lock, Contention.Result::perSecond);
    }

    Series ratioToBaseline(String lock) {
        return rate(lock).over(rate(LockCluster.BASELINE));
    }

    Series smallerShare(String lock) {
        return series(lock, Contention.Result::smallerShare);
    }

    long rejected(String lock) {
        return slices(lock).stream().mapToLong(Contention.Result::rejected).sum();
    }

    private Series series(String lock, Function<Contention.Result, Double> figure) {
        return new Series(slices(lock).stream().map(figure).toList());
    }

    private List<Contention.Result> slices(String lock) {
        return Objects.requireNonNull(slicesByLock.get(lock));
    }
}
