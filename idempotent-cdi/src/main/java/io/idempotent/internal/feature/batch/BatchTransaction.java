// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.batch;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

import io.idempotent.internal.feature.batch.BatchDriver.Boundary;
import io.idempotent.internal.feature.batch.BatchDriver.Item;
import io.idempotent.internal.support.types.NotThreadSafe;

/**
 * Runs items in one transaction, and begins that transaction again if its {@link BatchRetries} say so. A caller's
 * transaction is never retried. An instance is used once, by one thread.
 */
@NotThreadSafe
final class BatchTransaction {
    private final BatchServices services;
    private BatchDriver driver;

    BatchTransaction(BatchServices services) {
        this.services = services;
        this.driver = services.newBatch();
    }

    /** Returns the driver of the latest try, which knows how far that try has come. */
    BatchDriver driver() {
        return driver;
    }

    /** Runs the items as {@link BatchDriver#run} does, and returns the indexes of those that ran. */
    Set<Integer> run(List<Item> items, Boundary boundary, boolean joins, BatchRetries retries) throws Exception {
        if (joins && services.isInTransaction()) {
            return driver.run(items, boundary, true, Runnable::run);
        }
        while (true) {
            BatchDriver current = driver;
            HeldEvents events = new HeldEvents(() -> retries.mayRepeat(current.phase()));
            try {
                return current.run(items, boundary, joins, events);
            } catch (Exception failure) {
                if (!retries.mayRepeat(current.phase()) || !retries.repeats(current, failure)) {
                    throw failure;
                }
                events.drop();
                driver = services.newBatch();
            } finally {
                events.fire();
            }
        }
    }

    /**
     * Holds the events of one try back while it may be repeated. The events of a try that is repeated are dropped,
     * because each item fires a new one. Thread-safe, since a transaction can end on another thread.
     */
    private static final class HeldEvents implements Executor {
        private enum Mode {
            HOLDING,
            FIRING,
            DROPPING
        }

        private final BooleanSupplier mayBeRepeated;
        private final List<Runnable> held = new ArrayList<>();
        private volatile Mode mode = Mode.HOLDING;

        HeldEvents(BooleanSupplier mayBeRepeated) {
            this.mayBeRepeated = mayBeRepeated;
        }

        @Override
        public void execute(Runnable event) {
            if (hold(event) || !mayBeRepeated.getAsBoolean()) {
                fire();
            }
        }

        /** Adds the event to those that are held, and returns whether they are due. */
        private synchronized boolean hold(Runnable event) {
            held.add(event);
            return mode == Mode.FIRING;
        }

        synchronized void drop() {
            mode = Mode.DROPPING;
        }

        void fire() {
            takeDue().forEach(Runnable::run);
        }

        private synchronized List<Runnable> takeDue() {
            if (mode == Mode.DROPPING) {
                return List.of();
            }
            mode = Mode.FIRING;
            List<Runnable> due = List.copyOf(held);
            held.clear();
            return due;
        }
    }
}
