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
 * The records of one store that were abandoned: those whose leases expired, and those in doubt. Each step is committed when
 * it returns, names the owner and the fencing token, and is safe on many nodes at once. Thread-safe.
 */
public interface InDoubtRecords {

    /**
     * Puts an expired attempt in doubt if it must not simply run again, unless its owner is still running it. What may run
     * again is left to the next call.
     *
     * @param batch how many are looked at together, positive
     * @param ended is notified of each record as soon as its end is committed, and does not throw
     * @throws Exception if the store gave no clear reply, be it about one record; the others are ended all the same
     */
    void endExpired(int batch, Consumer<InDoubtRecord> ended) throws Exception;

    /**
     * The operations that have records in doubt.
     *
     * @return these operations, with how many records and since when
     * @throws Exception if the store gave no clear reply
     */
    List<InDoubt> operations() throws Exception;

    /**
     * The records that are due for reconciliation. Claims nothing.
     *
     * @param operation of this only
     * @param most how many at most, positive
     * @return records in doubt, the longest due first
     * @throws Exception if the store gave no clear reply
     */
    List<InDoubtRecord> due(String operation, int most) throws Exception;

    /**
     * Claims a record for reconciliation. No other node gets it until the claim expires.
     *
     * @param due the record as it was found
     * @param turn how long the turn lasts at most, positive
     * @return the record with this question counted; empty if another node was faster, the doubt is over, or a transaction
     *     holds the record
     * @throws Exception if the store gave no clear reply
     */
    Optional<InDoubtRecord> claim(InDoubtRecord due, Duration turn) throws Exception;

    /**
     * Applies a verdict, if the record is still in doubt about the same attempt and no node has taken another
     * turn since. A record that is settled belongs to its former owner no longer.
     *
     * @param turn what {@link #claim} gave
     * @param ruling what to do
     * @return whether it is in force
     * @throws Exception if the store gave no clear reply
     */
    boolean settle(InDoubtRecord turn, ReconciliationDecision ruling) throws Exception;

    /**
     * A record in doubt.
     *
     * @param hold what its attempt held
     * @param origin where its call came from
     * @param reservedAt when its attempt began, by the store's clock like the others
     * @param inDoubtSince since when it is in doubt
     * @param seenAt when it was looked at
     * @param reason why it is in doubt
     * @param timesAsked how often the application was asked about it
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
         * The same, asked about once more.
         *
         * @return the record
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

        /** A reconciler that looked a placeholder up would find that the call did not happen. */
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

        /** Without the key: it may get into a log. */
        @Override
        public String toString() {
            return "Attempt in doubt of operation '" + operation() + "', asked about " + timesAsked + " times";
        }
    }
}
