// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.RequestScoped;

import io.idempotent.spi.RunningRequests;

/** What is known of the current request on its own thread: whether its method runs, and what ends with it. */
@RequestScoped
class CurrentRequest {
    private volatile boolean isBegun;
    private volatile Runnable cleanup = () -> {};
    private volatile Runnable afterCleanup = () -> {};

    /** Whether an idempotent method runs, so that what is thrown comes from inside of it. */
    boolean isBegun() {
        return isBegun;
    }

    void begins() {
        isBegun = true;
    }

    void endsWith(Runnable last) {
        cleanup = last;
    }

    /** Lets a shutdown go on when the request scope ends. */
    void ends(RunningRequests.Request running) {
        afterCleanup = running::end;
    }

    /** Some runtimes show the response of a failed request, or one whose client has left, to no filter. */
    @PreDestroy
    void end() {
        try {
            cleanup.run();
        } finally {
            afterCleanup.run();
        }
    }
}
