// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.util.concurrent.atomic.LongAdder;

/** One way to send a request that inserts one row into the table {@code ledger}. */
final class HttpRival {
    private final Way way;
    private final LedgerCounters counters;
    private final LongAdder requests = new LongAdder();
    private long measuredRequests;
    private long measuredCommits;

    HttpRival(String name, LedgerCounters counters, Way.Call call) {
        this.counters = counters;
        this.way = Way.first(name, key -> {
            call.with(key);
            requests.increment();
        });
    }

    String name() {
        return way.name();
    }

    /** Sends one request with a new key. */
    Load.Work work() {
        return way.work();
    }

    /** Returns the requests per second in one more slice. Fails unless each request has inserted exactly one row. */
    double measure(Load slice) throws Exception {
        long before = counters.writingTransactions();
        Load.Done done = way.measure(counters::rows, slice);
        measuredCommits += counters.writingTransactions() - before;
        measuredRequests += done.calls();
        return done.perSecond();
    }

    /** Returns how often a measured request has committed. Rounding removes the few commits of background tasks. */
    long commits() {
        return Math.round((double) measuredCommits / measuredRequests);
    }

    /** Returns how many updates of records the commits imply. A request's first commit inserts its record. */
    long expectedUpdates() {
        return requests() * (commits() - 1);
    }

    /** Returns the number of all requests, including those of the warm-up. */
    long requests() {
        return requests.sum();
    }
}
