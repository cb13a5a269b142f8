// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import java.util.concurrent.Semaphore;

import jakarta.enterprise.context.ApplicationScoped;

/** Holds handlers before their commit, so that a test can kill the server at that moment. */
@ApplicationScoped
public class Pause {
    private final Semaphore neverReleased = new Semaphore(0);
    private volatile boolean isEnabled;

    public void enable() {
        isEnabled = true;
    }

    public void waitIfEnabled() {
        if (isEnabled) {
            neverReleased.acquireUninterruptibly();
        }
    }

    public int countWaiting() {
        return neverReleased.getQueueLength();
    }
}
