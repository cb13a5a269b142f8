// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import io.idempotent.it.bench.CallersPart.Kind;

/** Figures 2 and 3. */
final class Verdict {
    static final String BY_HAND = "Redisson RScript by hand";
    static final String LETTUCE = "Lettuce, same scripts";
    static final String JEDIS = "Jedis pool, same scripts";
    static final String LOCK = "RLock + RBucket";
    static final String JDEMPOTENT = "Jdempotent";

    private static final String HOW = "median of the rounds' ratios (95 % interval): ";

    private Verdict() {}

    static void onPlatformThreads(CallersPart found, Report report) {
        Series alone = found.ratio(Kind.FIRST, 1, BY_HAND, GuardedShop.NAME);
        report.add(Figure.atMost(
                2,
                "time of a first call with one caller, to two RScript calls",
                "",
                alone.median(),
                0.95,
                HOW + alone.text()));
        atLeast(found, report, 2, Kind.FIRST, 32, BY_HAND, 3);
        atLeast(found, report, 2, Kind.FIRST, 128, BY_HAND, 3);
        for (int callers : new int[] {8, 32, 128}) {
            atLeast(found, report, 3, Kind.FIRST, callers, LETTUCE, 1);
            atLeast(found, report, 3, Kind.FIRST, callers, JEDIS, callers == 8 ? 0.85 : 1);
        }
        atLeast(found, report, 3, Kind.FIRST, 64, LOCK, 7);
        atLeast(found, report, 3, Kind.DUPLICATE, 64, LOCK, 3.5);
        atLeast(found, report, 3, Kind.FIRST, 64, JDEMPOTENT, 3.5);
    }

    /** Where the trips take most of the time, nobody who makes two of them can be much faster. */
    static void halfAMillisecondAway(CallersPart found, Report report) {
        for (int callers : new int[] {1, 8, 32}) {
            away(found, report, callers, LETTUCE);
            away(found, report, callers, JEDIS);
        }
    }

    private static void away(CallersPart found, Report report, int callers, String to) {
        Series ratio = found.ratio(Kind.FIRST, callers, GuardedShop.NAME, to);
        report.add(Figure.atLeast(
                3,
                "first calls, Redis half a millisecond away, to " + to + ", by callers",
                String.valueOf(callers),
                ratio.median(),
                0.95,
                HOW + ratio.text()));
    }

    static void onVirtualThreads(CallersPart found, Report report) {
        atLeast(found, report, 2, Kind.FIRST, VirtualPart.CALLERS, BY_HAND, 4.5);
        atLeast(found, report, 3, Kind.FIRST, VirtualPart.CALLERS, LETTUCE, 1);
    }

    private static void atLeast(
            CallersPart found, Report report, int figure, Kind kind, int callers, String to, double bound) {
        Series ratio = found.ratio(kind, callers, GuardedShop.NAME, to);
        report.add(Figure.atLeast(
                figure,
                kind.label + ", to " + to + ", by callers",
                String.valueOf(callers),
                ratio.median(),
                bound,
                HOW + ratio.text()));
    }
}
