// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.locks;

import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.idempotent.testing.Eventually;

import static org.assertj.core.api.Assertions.assertThat;

/** Holds a call at one point until the test lets it go on. */
public final class Pause {
    private final CountDownLatch reached = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);

    static void await(CountDownLatch latch) throws InterruptedException {
        assertThat(latch.await(Caller.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }

    /** Waits here for {@link #release}, and then does the work. */
    public <T> T before(Callable<T> work) throws Exception {
        reached.countDown();
        await(released);
        return work.call();
    }

    /** Starts a call, and returns once it has reached this pause. */
    public <T> Caller<T> holds(Callable<T> call) throws Exception {
        Caller<T> caller = new Caller<>(call);
        Eventually.holds(Caller.TIMEOUT, () -> reached.getCount() == 0 || caller.hasEnded());
        if (reached.getCount() > 0) {
            throw new AssertionError("The call has ended before its pause, with " + caller.get());
        }
        return caller;
    }

    public void release() {
        released.countDown();
    }
}
