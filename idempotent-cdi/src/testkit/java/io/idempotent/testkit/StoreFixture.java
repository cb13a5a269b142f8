// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.time.Duration;

import io.idempotent.spi.Digest;
import io.idempotent.spi.IdempotencyStore;

/**
 * Gives a store to {@link TransactionContract}, {@link InspectionContract}, {@link SecondFingerprintContract},
 * {@link JobContract} and {@link FaultContract}. A subclass of {@code StoreContract} can implement this interface, and
 * add each of those contracts as a {@code @Nested} class. The contracts need JUnit Jupiter and AssertJ.
 *
 * <p>A store that completes in transactions also needs {@link #begin}, {@link #commit} and {@link #rollback}. As in JTA,
 * a transaction belongs to the thread that began it. The contracts play other nodes on further threads.
 *
 * @since 1.5.0
 */
public interface StoreFixture {

    /**
     * Returns the store under test. It need not be empty, because each test uses new digests.
     *
     * @return a store on the same records at each call
     */
    IdempotencyStore store();

    /**
     * Moves the end of a record's lease, or of its retention, into the past. It is called outside a transaction.
     * It must also end a renewed lease, and must not delete the record.
     *
     * @param digest identifies the record
     */
    void end(Digest digest);

    /**
     * Lets time pass on the store's clock, possibly inside a transaction. The default implementation sleeps. If your
     * test controls that clock, advance it instead. The tests that let time pass have the JUnit tag {@code real-time},
     * and sleep for nine seconds in all.
     *
     * @param time how much time must pass
     * @throws InterruptedException if the sleep is interrupted
     * @since 1.6.0
     */
    default void letStoreTimePass(Duration time) throws InterruptedException {
        Thread.sleep(time.toMillis());
    }

    /**
     * Begins a transaction on the calling thread. If your database reads from snapshots, also read something in it, as
     * an application's method would, so that the snapshot is older than the store's next step.
     *
     * @throws Exception if the transaction cannot begin
     */
    default void begin() throws Exception {
        throw new UnsupportedOperationException("Implement StoreFixture.begin()");
    }

    /**
     * Commits the calling thread's transaction.
     *
     * @throws Exception if the commit fails; the thread has no transaction afterwards
     */
    default void commit() throws Exception {
        throw new UnsupportedOperationException("Implement StoreFixture.commit()");
    }

    /**
     * Rolls the calling thread's transaction back.
     *
     * @throws Exception if the rollback fails
     */
    default void rollback() throws Exception {
        throw new UnsupportedOperationException("Implement StoreFixture.rollback()");
    }
}
