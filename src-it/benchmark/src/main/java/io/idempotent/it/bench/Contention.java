// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Callers that ask for one lock again and again, and sleep while they hold it.
 *
 * @param callers how many there are in all; they are spread evenly over the nodes
 * @param nodes one or two
 * @param hold how long a caller holds the lock
 * @param slice the least time for which acquisitions are counted
 */
record Contention(int callers, int nodes, Duration hold, Duration slice) {
    /**
     * What one slice has measured.
     *
     * @param perSecond the rate of acquisitions
     * @param smallerShare the fraction of the acquisitions that went to the node with the fewest
     * @param rejected the calls that did not get the lock
     */
    record Result(double perSecond, double smallerShare, long rejected) {}

    String name() {
        return callers + " callers, " + hold.toMillis() + " ms, " + (nodes == 1 ? "one node" : "two nodes");
    }

    /** Measures one slice. It fails if two callers hold the lock at once. */
    Result measure(LockUnderTest lock) throws Exception {
        Tally tally = new Tally(lock.name(), nodes, slice);
        LongAdder rejected = new LongAdder();
        Load.of(callers, slice.plusSeconds(LockUnderTest.WAIT_SECONDS)).until(tally::hasEnded, (caller, number) -> {
            int node = caller % nodes;
            if (!lock.nodes().get(node).tryRun(() -> hold(tally, node))) {
                rejected.increment();
            }
        });
        return tally.result(rejected.sum());
    }

    /** The callers that still wait when the slice ends release the lock at once, which shortens the run. */
    private void hold(Tally tally, int node) throws InterruptedException {
        tally.enter(node);
        try {
            if (!tally.hasEnded()) {
                TimeUnit.NANOSECONDS.sleep(hold.toNanos());
            }
        } finally {
            tally.leave();
        }
    }

    /**
     * Counts from one acquisition to another, so that each counted turn includes the wait for the next holder. A fixed
     * end would round a slice of ten turns by up to a tenth.
     */
    private static final class Tally {
        private final String lock;
        private final long[] turnsByNode;
        private final Duration slice;
        private boolean isHeld;
        private long turns;
        private long begin;
        private long end;
        private volatile boolean hasEnded;

        Tally(String lock, int nodes, Duration slice) {
            this.lock = lock;
            this.turnsByNode = new long[nodes];
            this.slice = slice;
        }

        synchronized void enter(int node) {
            if (isHeld) {
                throw new IllegalStateException("Two callers hold the lock at once: " + lock);
            }
            isHeld = true;
            if (!hasEnded) {
                count(node, System.nanoTime());
            }
        }

        private void count(int node, long now) {
            if (turns == 0) {
                begin = now;
            }
            if (now - begin < slice.toNanos()) {
                turns++;
                turnsByNode[node]++;
            } else {
                end = now;
                hasEnded = true;
            }
        }

        synchronized void leave() {
            isHeld = false;
        }

        boolean hasEnded() {
            return hasEnded;
        }

        /** If the lock has stalled, no acquisition has ended the slice, and it has lasted until now. */
        synchronized Result result(long rejected) {
            if (turns == 0) {
                return new Result(0, 0, rejected);
            }
            long nanos = (hasEnded ? end : System.nanoTime()) - begin;
            double fewest = Arrays.stream(turnsByNode).min().orElseThrow();
            return new Result(turns * 1e9 / nanos, fewest / turns, rejected);
        }
    }
}
