// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.time.Duration;
import java.util.function.Predicate;

/**
 * Lets the library read and end the record of a periodic job's last run. A store provides it through
 * {@link IdempotencyStore#jobRecords()}, and tests it with the test kit's {@code JobContract}.
 *
 * <p>The record of a run blocks the job until the next run is due. It lasts too long if the run was late, if the store
 * was slow, or if the schedule has changed since. The library then ends the record, so that the job misses no tick.
 *
 * @since 1.5.0
 */
@FunctionalInterface
public interface JobRecords {

    /**
     * Reads a succeeded record, and releases it if the predicate accepts it. The predicate also gets a record whose
     * retention has expired, as long as the store still has it. It is not called for a record that is absent, in
     * progress or released.
     *
     * <p>Release the record only if it still belongs to {@link Run#owner()}, because another node may have begun the
     * next run since it was read.
     *
     * @param digest identifies the record
     * @param isOver decides whether the record ends; the library passes one that returns false in order to only read
     * @param inCallersTransaction whether to read and write in the calling thread's transaction, which is going to
     *     {@linkplain IdempotencyStore#claim claim} the key and might not see a change from outside. Otherwise this
     *     method never joins that transaction
     * @return {@link Transition#NOT_OWNER} if the predicate has returned false, {@link Transition#unavailable} if the
     *     store has failed, and otherwise {@link Transition#APPLIED}, upon which the library asks for the key again
     */
    Transition expireIf(Digest digest, Predicate<Run> isOver, boolean inCallersTransaction);

    /**
     * The record of a successful run. Its times come from the store's clock.
     *
     * @param owner the id of the attempt that completed the record
     * @param outcome the stored outcome
     * @param remaining the time until the record expires; negative if it has expired
     * @param age the time since that attempt reserved or claimed the key
     */
    record Run(Owner owner, Bytes outcome, Duration remaining, Duration age) {}
}
