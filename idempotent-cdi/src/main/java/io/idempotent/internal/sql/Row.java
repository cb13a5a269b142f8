// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

import io.idempotent.spi.Bytes;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;

/**
 * A reservation as it was read.
 *
 * @param fence its id and attempt
 * @param owner whose the last attempt is
 * @param fingerprint what must not change under the key
 * @param reconciles whether the attempt is in doubt when its lease ends
 * @param state the state
 * @param leaseLeft milliseconds until the later of both leases ends, which counts to the end of its millisecond; negative when
 *     over
 * @param isRenewed whether there is a second lease
 * @param retentionLeft milliseconds until it may be removed
 * @param outcome the stored outcome; empty until there is one
 */
record Row(
        Fence fence,
        Owner owner,
        Fingerprint fingerprint,
        boolean reconciles,
        State state,
        long leaseLeft,
        boolean isRenewed,
        long retentionLeft,
        Optional<Bytes> outcome) {

    static Row read(ResultSet row) throws SQLException {
        long reserved = row.getLong("lease_left");
        long renewed = row.getLong("renewed_left");
        boolean isRenewed = !row.wasNull();
        return new Row(
                Fence.read(row),
                Columns.owner(row.getBytes("owner")),
                new Fingerprint(Bytes.of(row.getBytes("fingerprint"))),
                Columns.reconciles(row.getString("recovery")),
                State.of(row.getString("state")),
                isRenewed ? Math.max(reserved, renewed) : reserved,
                isRenewed,
                row.getLong("retention_left"),
                Optional.ofNullable(row.getBytes("result")).map(Bytes::of));
    }

    /** Whether acquire may take the row over, as far as the reader could see. */
    boolean absent() {
        return switch (state) {
            case RELEASED, FREED_BY_COMMIT -> true;
            case SUCCEEDED -> retentionLeft <= 0;
            case IN_PROGRESS -> leaseLeft < 0 && !reconciles;
            case IN_DOUBT -> false;
        };
    }

    /** Whether its lease has ended, and another run could be one too many, as far as the reader could see. */
    boolean lapsedIntoDoubt() {
        return state == State.IN_PROGRESS && leaseLeft < 0 && reconciles;
    }

    Duration remainingLease() {
        return Duration.ofMillis(Math.max(0, leaseLeft));
    }

    Duration remainingRetention() {
        return Duration.ofMillis(retentionLeft);
    }

    /** What a row's {@code state} column says. */
    enum State {
        IN_PROGRESS("P"),
        SUCCEEDED("S"),
        /** Freed by an attempt that left no effect. */
        RELEASED("R"),
        /** Freed by the commit of an attempt that is to run again: done for its owner, absent for all others. */
        FREED_BY_COMMIT("C"),
        /** It is not known whether its attempt had its effect. */
        IN_DOUBT("D");

        private final String code;

        State(String code) {
            this.code = code;
        }

        /** As it is bound to a statement. */
        @Override
        public String toString() {
            return code;
        }

        /** An unknown code, of a later version, is never guessed at. */
        static State of(String code) {
            return Arrays.stream(values())
                    .filter(state -> state.code.equals(code))
                    .findAny()
                    .orElseThrow(() -> new IllegalStateException("Unknown state of a reservation: " + code));
        }

        /** Whether the commit point of the row's owner is in force. */
        boolean committed() {
            return this == SUCCEEDED || this == FREED_BY_COMMIT;
        }

        boolean freed() {
            return this == RELEASED || this == FREED_BY_COMMIT;
        }
    }

    /**
     * A number that only grows for its digest: the row's id in the upper bits, the attempts on that row in the lower ones.
     * Ids are never given twice and grow, so a new row's fences lie above all those of the rows before it, even when every
     * trace of them is gone. The fence names the row, too.
     *
     * @param row the id of the row, at least 1
     * @param attempt the how-manieth attempt on this row, from 1
     */
    record Fence(long row, int attempt) {
        private static final int ATTEMPT_BITS = 20;
        private static final int FIRST = 1;
        private static final long MAX_ROW = Long.MAX_VALUE >> ATTEMPT_BITS;

        /** A row that has seen this many attempts is replaced by a new one. */
        static final int MAX_ATTEMPT = (1 << ATTEMPT_BITS) - 1;

        Fence {
            if (row < 1 || row > MAX_ROW || attempt < FIRST || attempt > MAX_ATTEMPT) {
                throw new IllegalArgumentException("No fence has row " + row + " and attempt " + attempt);
            }
        }

        static Fence read(ResultSet row) throws SQLException {
            return new Fence(row.getLong("id"), row.getInt("attempt"));
        }

        static Fence first(long row) {
            return new Fence(row, FIRST);
        }

        static Fence of(Hold hold) {
            long number = hold.fence()
                    .orElseThrow(() -> new IllegalArgumentException("A hold without a fence is not from this store"));
            return new Fence(number >> ATTEMPT_BITS, (int) (number & MAX_ATTEMPT));
        }

        Fence next() {
            return new Fence(row, attempt + 1);
        }

        boolean isLast() {
            return attempt == MAX_ATTEMPT;
        }

        long number() {
            return row << ATTEMPT_BITS | attempt;
        }
    }
}
