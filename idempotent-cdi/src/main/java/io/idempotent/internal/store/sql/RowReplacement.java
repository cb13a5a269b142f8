// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;

import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.spi.Digest;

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
    private static final System.Logger LOG = System.getLogger("io.idempotent");

    /** A waiting claim that has locked a free row's index entry takes the row well within this time. */
    private static final Duration PATIENCE = Duration.ofMillis(500);

    private final SqlDatabase database;

    sealed interface Result {
        record Replaced(long id) implements Result {}

        /** The row has changed, so the reservation must read it again. */
        record Changed() implements Result {}

        /** Another call has locked or replaced the row. */
        record Locked() implements Result {}
    }

    RowReplacement(SqlDatabase database) {
        this.database = database;
    }

    Result run(Digest digest, Row row, ReservationWriter writer) throws Exception {
        Optional<Result> result;
        try {
            result = retryWhileEmpty(() -> database.inNewTransaction(session -> replace(session, digest, row, writer)));
        } catch (Exception failure) {
            if (database.fault(failure).isLockTimeout() && reinstate(row)) {
                return new Result.Changed();
            }
            throw failure;
        }
        if (result.isPresent()) {
            return result.get();
        }
        return reinstate(row) ? new Result.Changed() : new Result.Locked();
    }

    private static Optional<Result> retryWhileEmpty(Callable<Optional<Result>> replacing) throws Exception {
        Optional<Result> result = replacing.call();
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (result.isEmpty()
                && System.nanoTime() - deadline < 0
                && !Thread.currentThread().isInterrupted()) {
            Backoff.pause(/* tries= */ 3);
            result = replacing.call();
        }
        return result;
    }

    /**
     * Returns empty if the row is free, but its index entry is locked. It does not wait if the dialect can avoid that,
     * because its own lock would keep a claim from its turn. It does wait for an expired row, whose lock may be the purge's.
     */
    private Optional<Result> replace(Session session, Digest digest, Row row, ReservationWriter writer)
            throws SQLException {
        Optional<RowClaims> claims = database.dialect().rowClaims();
        if (claims.isPresent() && !claims.get().lockForDeletion(session, digest)) {
            boolean isFree = session.first(SqlStatement.LOCK_AS_READ, found -> true, row.asRead())
                    .isPresent();
            if (isFree) {
                return Optional.empty();
            }
            if (row.retentionLeft() > 0) {
                return Optional.of(new Result.Locked());
            }
        }
        return Optional.of(
                writer.replace(session, row).<Result>map(Result.Replaced::new).orElseGet(Result.Changed::new));
    }

    private boolean reinstate(Row row) throws Exception {
        Optional<RowClaims> claims = database.dialect().rowClaims();
        boolean isReinstated = claims.isPresent()
                && database.inNewTransaction(session -> claims.get().reinstate(session, row));
        if (isReinstated) {
            LOG.log(System.Logger.Level.DEBUG, "An open transaction has blocked a free row, so the row is reinstated");
        }
        return isReinstated;
    }
}
