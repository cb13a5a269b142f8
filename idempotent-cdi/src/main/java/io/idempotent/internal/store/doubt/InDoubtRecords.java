// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.doubt;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

import io.idempotent.internal.protocol.store.KeyText;
import io.idempotent.internal.value.key.DigestEncoder;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Monitoring.InDoubt;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;

/**
 * Lets the reconciliation job read and change a store's abandoned records. These are records whose leases have expired,
 * and records <em>in doubt</em>, for which nobody knows whether the call took effect.
 *
 * <p>Each change is committed when its method returns, and applies only if the record still belongs to the same attempt
 * (same owner and fencing token). Many nodes may therefore call these methods at once. Thread-safe.
 */
public interface InDoubtRecords {

    /**
     * Finds attempts whose leases have expired, and marks them as in doubt (outcome unknown) if their operation must
     * not simply run again. Other expired attempts are left unchanged, so that a retry can take over the key. An
     * attempt that is still running is skipped.
     *
     * @param batch how many records are read at once; must be positive
     * @param ended receives each record as soon as its change is committed; must not throw
     * @throws Exception if the store failed or timed out, even for a single record; the other records are still
     *     processed
     */
    void endExpired(int batch, Consumer<InDoubtRecord> ended) throws Exception;

    /**
     * Lists the operations that have records in doubt, that is, calls whose outcome is unknown.
     *
     * @return for each such operation, the number of its records in doubt and the time of the oldest
     * @throws Exception if the store failed or timed out
     */
    List<InDoubt> operations() throws Exception;

    /**
     * Returns the records whose outcome is unknown, and about which the application's reconciler should be asked now.
     * The records are not claimed, so other nodes may get the same ones.
     *
     * @param operation the name of the operation whose records are returned
     * @param most the maximum number of records; must be positive
     * @return the records, with the longest overdue first
     * @throws Exception if the store failed or timed out
     */
    List<InDoubtRecord> due(String operation, int most) throws Exception;

    /**
     * Claims a record whose outcome is unknown, so that only this node asks the application's reconciler about it. No
     * other node can claim it until this claim expires.
     *
     * @param due a record that {@link #due} returned
     * @param turn how long the claim lasts; must be positive
     * @return the record with {@code timesAsked} increased by one; empty if another node claimed it first, it is no
     *     longer in doubt, or a transaction has locked it
     * @throws Exception if the store failed or timed out
     */
    Optional<InDoubtRecord> claim(InDoubtRecord due, Duration turn) throws Exception;

    /**
     * Stores the reconciler's decision in a record that this node has claimed. Nothing changes if the attempt's outcome
     * has been resolved meanwhile, or if the record has been claimed again. Once the record is completed or released,
     * the original attempt can no longer change it.
     *
     * @param turn the record that {@link #claim} returned
     * @param ruling the decision to apply
     * @return whether the decision was applied
     * @throws Exception if the store failed or timed out
     */
    boolean settle(InDoubtRecord turn, ReconciliationDecision ruling) throws Exception;

    /**
     * A snapshot of a record whose attempt has an unknown outcome. All its times come from the store's clock.
     *
     * @param hold the digest, fingerprint, owner and fencing token of the attempt
     * @param origin the operation, tenant and key text of the call
     * @param reservedAt when the attempt began
     * @param inDoubtSince when the record was put in doubt
     * @param seenAt when this snapshot was read
     * @param reason why the record is in doubt
     * @param timesAsked how often the reconciler was called for the record
     */
    record InDoubtRecord(
            Hold hold,
            Reservation.Origin origin,
            Instant reservedAt,
            Instant inDoubtSince,
            Instant seenAt,
            Doubt reason,
            int timesAsked)
            implements DoubtfulAttempt {

        /**
         * Counts that the application's reconciler is asked about this attempt once more.
         *
         * @return a copy of this record with {@code timesAsked} increased by one
         */
        public InDoubtRecord askedOnceMore() {
            return new InDoubtRecord(hold, origin, reservedAt, inDoubtSince, seenAt, reason, timesAsked + 1);
        }

        public Duration age() {
            return Duration.between(reservedAt, seenAt);
        }

        @Override
        public String operation() {
            return origin.operation();
        }

        @Override
        public Optional<String> tenant() {
            return origin.tenant();
        }

        /**
         * Returns the call's key as text. Throws if the record has only a placeholder in place of the key, for example
         * because storing keys is turned off. If the placeholder were returned, the application's reconciler would
         * search its data for that text, find nothing, and wrongly conclude that the call did not happen.
         */
        @Override
        public String key() {
            return KeyText.of(origin.key())
                    .orElseThrow(() -> new IllegalStateException("The record has no key text, as under"
                            + " idempotent.records.store-keys=false; look the call up by childKey(name)"));
        }

        @Override
        public String childKey(String name) {
            return DigestEncoder.childKey(hold.digest(), name);
        }

        @Override
        public Owner owner() {
            return hold.owner();
        }

        @Override
        public OptionalLong fence() {
            return hold.fence();
        }

        /** Describes the attempt without its key, because the text may be logged. */
        @Override
        public String toString() {
            return "Attempt in doubt of operation '" + operation() + "', asked about " + timesAsked + " times";
        }
    }
}
