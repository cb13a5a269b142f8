// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;

/** The counts of a call's effects, each of which must grow by one. */
final class Counts {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final long POLL_MILLIS = 50;

    private final RequestContexts requests = new RequestContexts();
    private final List<Callable<? extends Number>> counts;
    private final List<BigDecimal> initial = new ArrayList<>();

    Counts(List<Callable<? extends Number>> counts) throws Exception {
        this.counts = counts;
        for (int index = 0; index < counts.size(); index++) {
            initial.add(read(index));
        }
    }

    /** Waits for the effects that other threads have yet to cause. */
    void awaitGrowth() throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        for (int index = 0; index < counts.size(); index++) {
            while (readGrowth(index).signum() == 0 && System.nanoTime() - end < 0) {
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    void check(Findings findings) throws Exception {
        for (int index = 0; index < counts.size(); index++) {
            BigDecimal growth = readGrowth(index);
            if (growth.compareTo(BigDecimal.ONE) != 0) {
                findings.addWrongCount(index + 1, growth);
            }
        }
    }

    private BigDecimal readGrowth(int index) throws Exception {
        return read(index).subtract(initial.get(index));
    }

    private BigDecimal read(int index) throws Exception {
        Number count = requests.within(counts.get(index));
        return new BigDecimal(
                Objects.requireNonNull(count, "A count returned null").toString());
    }
}
