// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.time.Duration;
import java.util.List;

/**
 * Measures the throughput of one contended lock, beside Redisson's {@code RLock}, Spring's {@code JdbcLockRegistry} and
 * {@code SELECT ... FOR UPDATE}.
 */
final class LocksPart implements Part {
    /** Six are the fewest rounds that have a 95 % interval. */
    private static final int ROUNDS = 6;

    private static final int WARM_UP_ROUNDS = 3;
    private static final Contention WARM_UP = new Contention(4, 2, Duration.ZERO, Duration.ofMillis(300));

    /** A node can keep a busy lock for a quarter of a second, so its share needs a slice of several such turns. */
    private static final Contention TWO_NODES = new Contention(8, 2, Duration.ofMillis(50), Duration.ofMillis(1200));

    private static final List<Contention> COLUMNS = List.of(
            new Contention(8, 1, Duration.ofMillis(50), Duration.ofMillis(500)),
            TWO_NODES,
            new Contention(8, 2, Duration.ofMillis(5), Duration.ofMillis(600)),
            new Contention(32, 2, Duration.ofMillis(50), Duration.ofMillis(1600)));

    private final Grid published = new Grid();
    private final Grid rates = new Grid();
    private final Grid shares = new Grid();
    private final Grid rejections = new Grid();

    @Override
    public void run(Setting setting) throws Exception {
        try (LockCluster cluster = new LockCluster()) {
            List<LockUnderTest> locks = cluster.start();
            System.out.println("  the servers and nodes have started");
            UncontendedLocksPart.warmUp(locks, setting.length());
            LockRounds.measure(locks, WARM_UP, setting.length().inProportion(WARM_UP_ROUNDS));
            for (Contention column : COLUMNS) {
                LockRounds rounds =
                        LockRounds.measure(locks, column, setting.length().inProportion(ROUNDS));
                locks.forEach(lock -> add(lock.name(), column, rounds));
            }
            report(setting.report());
            UncontendedLocksPart.measure(locks, setting);
        }
    }

    private void add(String lock, Contention column, LockRounds rounds) {
        addPublished(lock, column, rounds);
        rates.add(lock, column.name(), rounds.rate(lock).text());
        rejections.add(lock, column.name(), rounds.rejected(lock));
        if (column.nodes() > 1) {
            shares.add(lock, column.name(), rounds.smallerShare(lock).text());
        }
    }

    private void addPublished(String lock, Contention column, LockRounds rounds) {
        if (lock.equals(LockCluster.BASELINE)) {
            published.add(lock, column.name(), "1");
        } else {
            published.add(lock, column.name(), rounds.ratioToBaseline(lock));
        }
        // A lock that serves one caller and rejects the rest has a good throughput, so the ratio alone would mislead.
        if (rounds.rejected(lock) > 0) {
            System.out.println("    " + rounds.rejected(lock) + " calls were rejected");
            published.add(lock, column.name(), rounds.rejected(lock) + " rejected");
        }
        if (column.equals(TWO_NODES)) {
            long percent = Math.round(100 * rounds.smallerShare(lock).median());
            published.add(lock, "smaller node's share", percent + " %");
        }
    }

    private void report(Report report) {
        published.publish(report, Page.INTERNALS, "One contended lock, compared with Redisson's `RLock`");
        rates.report(report, "Acquisitions of a contended lock per second");
        shares.report(report, "The smaller node's share of the acquisitions");
        rejections.report(report, "Rejected calls of a contended lock");
    }
}
