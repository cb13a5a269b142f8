// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.time.Duration;
import java.util.List;

/**
 * Measures how often one caller can take and release a lock that nobody else wants. {@link LocksPart} ends with this
 * measurement. As a part of its own, it compares two builds of the jars in less time.
 */
final class UncontendedLocksPart implements Part {
    private static final Contention ONE_CALLER = new Contention(1, 1, Duration.ZERO, Rounds.SLICE);
    private static final int WARM_UP_ROUNDS = 16;
    private static final int ROUNDS = 12;

    @Override
    public void run(Setting setting) throws Exception {
        try (LockCluster cluster = new LockCluster()) {
            List<LockUnderTest> locks = cluster.start();
            Load.untilCompiled(() -> LockRounds.measure(locks, ONE_CALLER, 2));
            measure(locks, setting);
        }
    }

    /** Warms up for a fixed time, after which each lock's key has been used. */
    static void warmUp(List<LockUnderTest> locks, Length length) throws Exception {
        LockRounds.measure(locks, ONE_CALLER, length.inProportion(WARM_UP_ROUNDS));
    }

    static void measure(List<LockUnderTest> locks, Setting setting) throws Exception {
        LockRounds rounds =
                LockRounds.measure(locks, ONE_CALLER, setting.length().inProportion(ROUNDS));
        Grid figures = new Grid();
        for (LockUnderTest lock : locks) {
            figures.add(lock.name(), "calls per second", rounds.rate(lock.name()));
            figures.add(
                    lock.name(),
                    "compared with `RLock`",
                    rounds.ratioToBaseline(lock.name()).text());
            figures.add(lock.name(), "rejected calls", rounds.rejected(lock.name()));
        }
        figures.report(setting.report(), "An uncontended lock, with one caller");
    }
}
