// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.background;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.Warnings;

/**
 * Runs a round on an executor, unless the last one is still running. It logs what a round throws, and that an executor rejects
 * it, and throws neither: a scheduler never repeats a task that threw once. Thread-safe.
 */
public final class NonOverlappingTask {
    private final String name;
    private final Round round;
    private final AtomicBoolean isRunning = new AtomicBoolean();
    private final AtomicBoolean isRejected = new AtomicBoolean();

    /**
     * Nothing runs yet.
     *
     * @param name of what is done, as a sentence about it begins
     * @param round what is done; what it throws gets into the log, so its messages quote no data
     */
    public NonOverlappingTask(String name, Round round) {
        this.name = name;
        this.round = round;
    }

    /** A periodic task. */
    @FunctionalInterface
    public interface Round {
        /**
         * Does it once.
         *
         * @throws Exception whatever went wrong; the next round comes all the same
         */
        void run() throws Exception;
    }

    /**
     * Begins a round, unless one is running.
     *
     * @param executor runs it
     */
    public void begin(Executor executor) {
        if (isRunning.compareAndSet(false, true)) {
            handOff(executor);
        }
    }

    private void handOff(Executor executor) {
        try {
            executor.execute(this::runLoggingFailure);

        } catch (Throwable noThread) {
            isRunning.set(false);
            warnOnce(noThread);
        }
    }

    private void runLoggingFailure() {
        isRejected.set(false);
        try {
            round.run();
        } catch (Throwable failure) {
            warn("did not finish; it continues later.", failure);
        } finally {
            isRunning.set(false);
        }
    }

    /** A saturated executor rejects every round. */
    private void warnOnce(Throwable noThread) {
        if (isRejected.compareAndSet(false, true)) {
            warn("could not start; it is retried.", noThread);
        }
    }

    private void warn(String what, Throwable cause) {
        Warnings.log(new Problem(Message.BACKGROUND_WORK_FAILED, "background work", name + " " + what), cause);
    }
}
