// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.waiting;

import java.util.concurrent.Semaphore;

/** Counts the waiting calls on one kind of thread, platform or virtual, and limits their number. Thread-safe. */
final class WaitingLimit {
    private final int most;
    private final Semaphore permits;
    private final String threads;
    private final String ceiling;

    private WaitingLimit(int most, String threads, String ceiling) {
        this.most = most;
        this.permits = new Semaphore(most);
        this.threads = threads;
        this.ceiling = ceiling;
    }

    static WaitingLimit ofPlatformThreads(int most) {
        return new WaitingLimit(most, "platform threads", "keep it below the server's number of request threads");
    }

    static WaitingLimit ofVirtualThreads(int most) {
        return new WaitingLimit(
                most,
                "virtual threads",
                "note that each waiting call polls the store, and that the setting also limits platform threads");
    }

    boolean tryEnter() {
        return permits.tryAcquire();
    }

    void leave() {
        permits.release();
    }

    int present() {
        return most - permits.availablePermits();
    }

    /** Returns the warning for a call that this limit has kept from waiting. */
    String describeRejection() {
        return "a call was rejected before its waitLimit, because " + most + " calls already wait on this node's "
                + threads + ". Find out why the first calls are slow; see"
                + " docs/operations/runbooks.md#an-unresponsive-database. If they are healthy, raise"
                + " idempotent.max-waiting-calls, but " + ceiling;
    }
}
