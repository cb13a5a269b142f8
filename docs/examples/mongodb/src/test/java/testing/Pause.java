// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package testing;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.bson.BsonValue;

import static org.assertj.core.api.Assertions.assertThat;

/** Holds one message on the {@link Wire}, until the test lets it pass or drops it. */
public final class Pause {
    /** A step of a call. "Before" holds the command, and "after" holds MongoDB's reply. */
    public enum Step {
        AFTER_RESERVATION("findAndModify"),
        AFTER_INSERT("insert"),
        BEFORE_COMMIT("commitTransaction"),
        AFTER_COMMIT("commitTransaction");

        private final String command;

        Step(String command) {
            this.command = command;
        }
    }

    private final Step step;
    private final String marker;
    private final CountDownLatch reached = new CountDownLatch(1);
    private final CompletableFuture<Boolean> passes = new CompletableFuture<>();
    private BsonValue session;
    private boolean isUsed;

    Pause(Step step, String marker) {
        this.step = step;
        this.marker = marker;
    }

    synchronized boolean isDueAt(Wire.Command command) {
        if (isUsed) {
            return false;
        }
        if (command.text().contains(marker)) {
            session = command.session();
        }
        isUsed = command.session().equals(session) && command.name().equals(step.command);
        return isUsed;
    }

    boolean holdsReply() {
        return step != Step.BEFORE_COMMIT;
    }

    /** Blocks until the test has decided, and returns whether the message passes. */
    boolean holdMessage() {
        reached.countDown();
        return passes.join();
    }

    public void awaitReached() throws InterruptedException {
        assertThat(reached.await(Processes.PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .as("The call reaches %s", step)
                .isTrue();
    }

    public synchronized BsonValue session() {
        return session;
    }

    public void resume() {
        passes.complete(true);
    }

    /** Loses the message, and breaks its connection. */
    public void drop() {
        passes.complete(false);
    }
}
