// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.idempotent.internal.protocol.store.InPlaceClaims;
import io.idempotent.internal.protocol.store.Isolation;
import io.idempotent.internal.protocol.store.LruMaps;
import io.idempotent.internal.protocol.store.Replies;
import io.idempotent.internal.protocol.store.Sighting;
import io.idempotent.internal.protocol.store.Sighting.OldRow;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Reservation;

/**
 * Claims keys in place, and remembers the rows of this node's locks. Thread-safe.
 *
 * <p>Above READ COMMITTED, a claim cannot give a row's lock back before its transaction ends, so it must never lock the
 * row of a running reservation. It therefore locks a <em>retired</em> row, whose attempt numbers are used up. The
 * reservations of every release replace such a row by one with a new id, so a retired row is not in progress again;
 * {@link RowReplacement} has the one exception. A node remembers only such rows.
 */
final class SqlInPlaceClaims implements InPlaceClaims {
    private static final int MAX_KEYS = 10_000;

    private final SqlStore store;
    private final RowClaims statements;
    private final RecentKeys recentKeys;
    private final Map<Digest, KnownRow> knownRows = LruMaps.create(MAX_KEYS);

    /**
     * The retired row of a lock. A claim uses its id only while the row should exist, because the search for a missing id
     * can lock the end of the table, and so block all new keys.
     *
     * @param expiresAt the {@link System#nanoTime} from which the row may be missing
     * @param expiresAfterCommit the same once the row's owner has committed its claim
     */
    private record KnownRow(OldRow row, long expiresAt, long expiresAfterCommit) {
        boolean exists() {
            return System.nanoTime() - expiresAt < 0;
        }

        boolean awaitsCommit() {
            return expiresAt != expiresAfterCommit;
        }
    }

    SqlInPlaceClaims(SqlStore store, RowClaims statements, RecentKeys recentKeys) {
        this.store = store;
        this.statements = statements;
        this.recentKeys = recentKeys;
    }

    @Override
    public Optional<Sighting> prepare(Reservation reservation) {
        SqlRecordWatch watch = new SqlRecordWatch(store);
        return watch.read(
                reservation,
                row -> needsRetirement(row)
                        ? store.database().inNewTransaction(session -> statements.retire(session, row))
                        : watch.isUnlocked(row, reservation.digest()));
    }

    /** Leaves a row alone that notes child keys, because a reservation that replaced it would lose that note. */
    private static boolean needsRetirement(Row row) {
        return !row.fence().isLast() && row.childKeyUse().isEmpty();
    }

    @Override
    public Acquisition claimLock(Reservation reservation) {
        return claim(reservation, Completion.FREE, (session, claim) -> {
                    Optional<Acquisition> reply = claimFromMemory(session, claim);
                    return reply.isPresent() ? reply : claimAfterReading(session, claim);
                })
                .orElse(Replies.IN_PROGRESS);
    }

    /** Takes the row that this node remembers, or inserts one. Returns empty if the key has another row. */
    private Optional<Acquisition> claimFromMemory(Session session, Claim claim) throws SQLException {
        Reservation reservation = claim.reservation();
        Optional<OldRow> row = session.resource(reservation.owner(), ClaimedRow.class)
                .map(own -> new OldRow(own.id(), reservation.owner()))
                .or(() -> findKnownRow(reservation.digest()));
        if (row.isEmpty()) {
            return expectsUnknownRow(reservation.digest())
                    ? Optional.empty()
                    : statements.insertRetired(session, claim);
        }
        Optional<Acquisition> reply = takeOverOrInsert(session, claim, row);
        if (reply.isEmpty()) {
            forget(reservation.digest());
        }
        return reply;
    }

    /**
     * Returns whether the key probably has a row, which a reservation has written or an open claim has taken over. An
     * insert would be rejected, and leave a shared lock that keeps reservations from replacing the row until the
     * caller's transaction ends.
     */
    private boolean expectsUnknownRow(Digest digest) {
        KnownRow known = knownRows.get(digest);
        return known == null ? recentKeys.contains(digest) : known.awaitsCommit();
    }

    private Optional<OldRow> findKnownRow(Digest digest) {
        return Optional.ofNullable(knownRows.get(digest))
                .filter(KnownRow::exists)
                .map(KnownRow::row);
    }

    /**
     * Reads the row in the caller's transaction, and takes it if it is free. Above READ COMMITTED, it returns empty
     * rather than risk a lock on the row of a running reservation, or begin a snapshot that would fail the work's reads.
     */
    private Optional<Acquisition> claimAfterReading(Session session, Claim claim) throws SQLException {
        Dialect dialect = store.database().dialect();
        Reservation reservation = claim.reservation();
        if (hasSnapshots() && (dialect.holdsReadLocks(session) || statements.rejectsNewerRows(session))) {
            return Optional.empty();
        }
        Row row = dialect.read(session, reservation.digest()).orElse(null);
        if (row == null) {
            return statements.insertRetired(session, claim);
        }
        if (!row.canBeTakenOver()) {
            return Optional.of(row.replyTo(reservation));
        }
        return hasSnapshots() && needsRetirement(row)
                ? Optional.empty()
                : takeOverOrInsert(session, claim, Optional.of(row.asOldRow()));
    }

    @Override
    public Optional<Acquisition> claimSighted(Sighting seen, Reservation reservation, Completion presumed) {
        return claim(reservation, presumed, (session, claim) -> takeOverOrInsert(session, claim, seen.oldRow()));
    }

    @SuppressWarnings("try") // the resource is only there to be closed
    private Optional<Acquisition> takeOverOrInsert(Session session, Claim claim, Optional<OldRow> row)
            throws SQLException {
        if (row.isEmpty()) {
            return statements.insertRetired(session, claim);
        }
        try (Undo setting = hasSnapshots() ? statements.allowNewerRows(session) : Undo.NOTHING) {
            return statements.takeOver(session, claim, row.get());
        }
    }

    private boolean hasSnapshots() {
        return !(store.isolationOfPool() instanceof Isolation.ReadCommitted);
    }

    private Optional<Acquisition> claim(Reservation reservation, Completion presumed, SqlStore.ClaimStep step) {
        return store.tryClaim(new Claim(reservation, presumed, false, () -> {}), (session, claim) -> {
            Optional<Acquisition> reply = step.take(session, claim);
            if (claim.isLock() && reply.orElse(Replies.IN_PROGRESS) instanceof Acquisition.Acquired) {
                remember(session, reservation);
            }
            return reply;
        });
    }

    /** Remembers the row that a lock has just claimed. A row that was unknown counts only after the commit. */
    private void remember(Session session, Reservation reservation) {
        ClaimedRow claimed =
                session.resource(reservation.owner(), ClaimedRow.class).orElseThrow();
        if (!claimed.isRetired()) {
            forget(reservation.digest());
            return;
        }
        Duration retention = Collections.min(List.of(reservation.retention(), SqlStatement.RELEASED_RETENTION));
        OldRow row = new OldRow(claimed.id(), reservation.owner());
        long expiresAt = System.nanoTime() + retention.toNanos();
        knownRows.compute(
                reservation.digest(),
                (digest, known) ->
                        known != null && known.exists() && known.row().id() == row.id()
                                ? new KnownRow(row, known.expiresAt(), expiresAt)
                                : new KnownRow(row, System.nanoTime(), expiresAt));
    }

    /** Notes that a key no longer has a retired row, for example because a reservation has replaced it. */
    void forget(Digest digest) {
        knownRows.remove(digest);
    }

    /** Notes that the transaction of an attempt has committed. */
    void committed(Hold hold) {
        knownRows.computeIfPresent(
                hold.digest(),
                (digest, known) -> known.row().owner().equals(hold.owner())
                        ? new KnownRow(known.row(), known.expiresAfterCommit(), known.expiresAfterCommit())
                        : known);
    }
}
