// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.batch;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

import io.idempotent.TransactionLostException;
import io.idempotent.internal.feature.batch.BatchDriver.Phase;
import io.idempotent.internal.protocol.store.StaleSnapshotException;
import io.idempotent.internal.store.sql.GapLockException;
import io.idempotent.internal.support.types.NotThreadSafe;

/** Decides whether a failed {@link BatchTransaction} begins again. An instance is used once, by one thread. */
sealed interface BatchRetries {

    /** Returns whether a try that has reached this phase may still be repeated. */
    boolean mayRepeat(Phase phase);

    /** Returns whether to repeat a failed try, possibly after a pause. */
    boolean repeats(BatchDriver failed, Exception failure) throws InterruptedException;

    /**
     * Repeats a transaction if claiming its keys conflicts with another transaction. That is usual if batches overlap at
     * REPEATABLE READ: reading one duplicate takes the snapshot, and another batch then commits a key that the snapshot
     * cannot see. No item has run at that point, so the application notices nothing.
     */
    @NotThreadSafe
    final class OfClaims implements BatchRetries {
        private static final int TRIES = 4;

        private int tried;

        @Override
        public boolean mayRepeat(Phase phase) {
            return phase == Phase.CLAIMING;
        }

        @Override
        public boolean repeats(BatchDriver failed, Exception failure) {
            tried++;
            return tried < TRIES
                    && failure instanceof TransactionLostException
                    && (failure.getCause() instanceof StaleSnapshotException
                            || failure.getCause() instanceof GapLockException);
        }
    }

    /**
     * Repeats the transaction of a single item as {@link OfClaims} does, and once after a failure that may not be the
     * item's own. Only a second failure of that kind counts.
     */
    @NotThreadSafe
    final class OfItem implements BatchRetries {
        private final OfClaims claims = new OfClaims();
        private final BatchFailures failures;
        private boolean hasFailed;

        OfItem(BatchFailures failures) {
            this.failures = failures;
        }

        @Override
        public boolean mayRepeat(Phase phase) {
            return true;
        }

        @Override
        public boolean repeats(BatchDriver failed, Exception failure) {
            if (claims.mayRepeat(failed.phase())) {
                return claims.repeats(failed, failure);
            }
            boolean isFirstFailure = !hasFailed;
            hasFailed = true;
            return isFirstFailure
                    && failed.timedOutCall().isEmpty()
                    && failures.isInconclusive(failure)
                    && failures.mayBeFailover(failed, failure);
        }
    }

    /**
     * Repeats the transaction of a single item on a custom store. Its exceptions have no SQLState, and after a failover
     * the store responds again at once. So one failure does not show that the item is to blame, and only a second one
     * counts. A conflict with another transaction never counts.
     */
    @NotThreadSafe
    final class OfCustomStoreItem implements BatchRetries {
        private static final Duration CONFLICT_LIMIT = Duration.ofSeconds(10);
        private static final long LONGEST_PAUSE_MILLIS = 100;

        private final BatchFailures failures;
        private final Consumer<Duration> pause;
        private final long begin = System.nanoTime();
        private boolean hasFailed;
        private int conflicts;

        /** The argument {@code hasFailed} says whether this item has already failed the transaction of all items. */
        OfCustomStoreItem(BatchFailures failures, Consumer<Duration> pause, boolean hasFailed) {
            this.failures = failures;
            this.pause = pause;
            this.hasFailed = hasFailed;
        }

        @Override
        public boolean mayRepeat(Phase phase) {
            return true;
        }

        @Override
        public boolean repeats(BatchDriver failed, Exception failure) throws InterruptedException {
            if (failed.timedOutCall().isPresent()) {
                return false;
            }
            if (failures.isConflict(failure)) {
                return tryPauseAfterConflict();
            }
            boolean isFirstFailure = !hasFailed;
            hasFailed = true;
            return isFirstFailure && failures.mayBeFailover(failed, failure);
        }

        private boolean tryPauseAfterConflict() throws InterruptedException {
            if (System.nanoTime() - begin > CONFLICT_LIMIT.toNanos()) {
                return false;
            }
            conflicts++;
            // The pause is random, so that the same transactions do not meet again.
            long millis = ThreadLocalRandom.current().nextLong(Math.min(10L * conflicts, LONGEST_PAUSE_MILLIS));
            pause.accept(Duration.ofMillis(millis));
            if (Thread.interrupted()) {
                throw new InterruptedException("The batch was interrupted after a write conflict");
            }
            return true;
        }
    }
}
