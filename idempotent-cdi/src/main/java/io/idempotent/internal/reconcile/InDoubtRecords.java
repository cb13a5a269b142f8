// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.reconcile;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

import io.idempotent.internal.key.DigestEncoder;
import io.idempotent.internal.store.KeyText;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Monitoring.InDoubt;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;

/**
 * Gives reconciliation access to a store's abandoned records: those whose leases have expired, and those in doubt. Each
 * change is committed when its method returns, and applies only if the record's owner and fencing token still match.
 * Many nodes may therefore call these methods at once. Thread-safe.
 */
public interface InDoubtRecords {

    /**
     * Finds attempts whose leases have expired, and puts them in doubt if they must not simply run again. An attempt
     * that its owner is still running is skipped. An attempt that may run again is left for the next call to take over.
     *
     * @param batch how many records are read at once; must be positive
     * @param ended receives each record as soon as its change is committed; must not throw
     * @throws Exception if the store gave no clear reply, even for a single record; the other records are still
     *     processed
     */
    void endExpired(int batch, Consumer<InDoubtRecord> ended) throws Exception;

    /**
     * Lists the operations that have records in doubt.
     *
     * @return for each such operation, the number of its records in doubt and the time of the oldest
     * @throws Exception if the store gave no clear reply
     */
    List<InDoubt> operations() throws Exception;

    /**
     * Returns records in doubt that are due for reconciliation, without claiming them.
     *
     * @param operation the name of the operation whose records are returned
     * @param most the maximum number of records; must be positive
     * @return the records, with the longest overdue first
     * @throws Exception if the store gave no clear reply
     */
    List<InDoubtRecord> due(String operation, int most) throws Exception;

    /**
     * Claims a record for reconciliation. No other node can claim it until this claim expires.
     *
     * @param due a record that {@link #due} returned
     * @param turn how long the claim lasts; must be positive
     * @return the record with {@code timesAsked} increased by one; empty if another node claimed it first, it is no
     *     longer in doubt, or a transaction has locked it
     * @throws Exception if the store gave no clear reply
     */
    Optional<InDoubtRecord> claim(InDoubtRecord due, Duration turn) throws Exception;

    /**
     * Applies a decision to a claimed record, if the same attempt is still in doubt and no node has claimed the record
     * since. Once a record is settled, its former owner can no longer change it.
     *
     * @param turn the record that {@link #claim} returned
     * @param ruling the decision to apply
     * @return whether the decision was applied
     * @throws Exception if the store gave no clear reply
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
         * Counts one more call of the reconciler.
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
         * Returns the text of the key, and throws if the record holds only a placeholder. A reconciler that searched
         * for the placeholder would wrongly conclude that the call did not happen.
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
