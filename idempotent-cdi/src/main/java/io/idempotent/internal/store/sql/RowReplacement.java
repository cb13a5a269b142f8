// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

import io.idempotent.internal.protocol.store.LruMaps;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Owner;

/**
 * Replaces a retired row by the row of a reservation. It does so in one transaction, so that a waiting claim always finds
 * a row. Thread-safe.
 *
 * <p>On some databases, an open transaction that does not hold the key can block a replacement: it may have locked the row's
 * entry in the index of the digests, or the gap behind that entry. The row is then <em>reinstated</em>, which means that
 * it gets its old attempt number back, so that the reservation can take it over without touching that index. This is the
 * last resort, because a node that remembers the row as retired could lock it while the reservation runs.
 */
final class RowReplacement {
    /** A waiting claim that has locked a free row's index entry takes the row well within this time. */
    private static final Duration PATIENCE = Duration.ofMillis(500);

    private static final int MAX_ROWS = 1000;

    private final SqlDatabase database;

    /** Has the {@link System#nanoTime} at which a free row was first found locked, by the row's last owner. */
    private final Map<Owner, Long> lockedSince = LruMaps.create(MAX_ROWS);

    sealed interface Result {
        record Replaced(long id) implements Result {}

        /** The row has changed, so the reservation must read it again. */
        record Changed() implements Result {}

        record Locked() implements Result {}
    }

    RowReplacement(SqlDatabase database) {
        this.database = database;
    }

    Result run(Digest digest, Row row, ReservationWriter writer) throws Exception {
        Result result;
        try {
            result = database.inNewTransaction(session -> replace(session, digest, row, writer));
        } catch (Exception failure) {
            if (database.fault(failure).isLockTimeout() && reinstate(row)) {
                return new Result.Changed();
            }
            throw failure;
        }
        return result instanceof Result.Locked && hasBeenLockedForLong(row) && reinstate(row)
                ? new Result.Changed()
                : result;
    }

    /** Does not wait for the row if the dialect can avoid that, because its own lock would keep a claim from its turn. */
    private Result replace(Session session, Digest digest, Row row, ReservationWriter writer) throws SQLException {
        Optional<RowClaims> claims = database.dialect().rowClaims();
        if (claims.isPresent() && !claims.get().lockForDeletion(session, digest)) {
            return new Result.Locked();
        }
        return writer.replace(session, row).<Result>map(Result.Replaced::new).orElseGet(Result.Changed::new);
    }

    private boolean hasBeenLockedForLong(Row row) {
        long now = System.nanoTime();
        return now - lockedSince.computeIfAbsent(row.owner(), any -> now) >= PATIENCE.toNanos();
    }

    private boolean reinstate(Row row) throws Exception {
        Optional<RowClaims> claims = database.dialect().rowClaims();
        return claims.isPresent()
                && database.inNewTransaction(session -> claims.get().reinstate(session, row));
    }
}
