// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.innodb;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.ClaimedRow;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.standard.StandardClaim;
import io.idempotent.internal.store.sql.standard.StandardDialect;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;

/**
 * Claims the keys of one chunk of a batch on MariaDB or MySQL. It first tries to insert all keys together. If there are
 * duplicates, one query reads their rows, and the keys without a row are then inserted together. Only the remaining
 * keys are claimed one by one.
 *
 * <p>It avoids a read before the first insert, because a transaction's first read establishes its snapshot. The batch's
 * items would then not see what other transactions commit after that read.
 */
abstract class InnoDbBatch {
    /**
     * Reads the database's clock once for all rows of an insert. Repeating the clock expression in each row would take
     * longer to parse.
     */
    static final Sql CLOCK = Sql.of(Locks.NONE, "SELECT " + InnoDbDialect.MICROS);

    static final Sql INSERT = Sql.of(Locks.SEVERAL, """
            INSERT INTO {reservation}
              ({call_columns} state, result, attempt, reserved_at, lease_until, handled_at, expires_at)
            VALUES ({call_values} :state, :result, 1, :now, :now, :now, :now + :retention)""");

    static final Sql READ = Sql.of(Locks.NONE, """
            SELECT r.digest, {row_columns}, l.lease_until - {now} AS renewed_left
            FROM {reservation} r
            LEFT JOIN {lease} l ON l.reservation_id = r.id AND l.owner = r.owner
            WHERE r.digest IN (:digests)""");

    /** Describes what the batch has found out about one key so far. */
    sealed interface Status {
        record Inserted(long id) implements Status {}

        record Found(Row row) implements Status {}

        /** The insert of the key has waited for a lock for as long as a claim may wait. */
        record Locked() implements Status {}

        /**
         * The statements for the whole batch could not find out whether the key is free, so the key must be claimed on
         * its own.
         */
        record Undecided() implements Status {}
    }

    final InnoDbDialect dialect;
    final Session session;
    private final long begin = System.nanoTime();
    private final Map<Digest, Status> known = new HashMap<>();

    InnoDbBatch(InnoDbDialect dialect, Session session) {
        this.dialect = dialect;
        this.session = session;
    }

    /**
     * Inserts the rows of the keys in the given order, and returns what that has shown about each key. A key that is
     * missing from the result was not inserted. Either it already has a row, or its insert was undone because the
     * statement failed for another key.
     */
    abstract Map<Digest, Status> insert(List<Claim> claims) throws SQLException;

    /** Returns the database's time in microseconds. */
    final long readClock() throws SQLException {
        return session.first(CLOCK, row -> row.getLong(1), Parameters.NONE).orElseThrow();
    }

    /** Returns the parameters for one row of {@link #INSERT}. */
    static Parameters values(Claim claim, long micros) {
        return ClaimedRow.parameters(claim).and("now", TimeUnit.MICROSECONDS.toMillis(micros));
    }

    /**
     * Claims the keys of one chunk of a batch, and returns their replies in order. The list ends with the first key
     * that is rejected, for example because another call holds it.
     */
    final List<Acquisition> run(List<Claim> chunk) throws SQLException {
        if (chunk.size() > 1) {
            if (chunk.stream().noneMatch(Claim::readsFirst)) {
                known.putAll(insert(chunk));
            }
            read(chunk.stream().filter(this::isUnknown).toList());
        }
        List<Acquisition> replies = new ArrayList<>();
        for (int i = 0; i < chunk.size() && StandardDialect.shouldContinue(replies); i++) {
            if (isUnknown(chunk.get(i))) {
                insertNext(chunk.subList(i, chunk.size()));
            }
            replies.add(finishClaim(chunk.get(i)));
        }
        return replies;
    }

    private void read(List<Claim> claims) throws SQLException {
        if (claims.isEmpty()) {
            return;
        }
        if (session.connection().getTransactionIsolation() == Connection.TRANSACTION_SERIALIZABLE) {
            // Skip the query below, and let each key be claimed on its own. At SERIALIZABLE, the query would lock a gap
            // in the index for each key that has no row.
            known.putAll(undecided(claims));
            return;
        }
        Parameters digests = Parameters.of(
                "digests", claims.stream().map(InnoDbBatch::digest).toList());
        session.find(READ, row -> Map.entry(digest(row), Row.read(row)), digests)
                .forEach(found -> known.put(found.getKey(), new Status.Found(found.getValue())));
    }

    /**
     * Inserts the next keys of the batch that have no row, all together. It stops before the first key that may be
     * rejected, for example because another call holds it. The batch ends at a rejected key, so it must not lock the
     * keys after it. Otherwise two batches with overlapping keys could each block the other.
     */
    private void insertNext(List<Claim> rest) throws SQLException {
        List<Claim> next = rest.stream()
                .takeWhile(claim -> isUnknown(claim) || isDone(claim))
                .filter(this::isUnknown)
                .toList();
        known.putAll(undecided(next));
        if (next.size() > 1) {
            known.putAll(insert(next));
        }
    }

    private boolean isUnknown(Claim claim) {
        return !known.containsKey(digest(claim));
    }

    private boolean isDone(Claim claim) {
        return known.get(digest(claim)) instanceof Status.Found found
                && !found.row().canBeTakenOver()
                && found.row().replyTo(claim.reservation()) instanceof Acquisition.Succeeded;
    }

    private Acquisition finishClaim(Claim claim) throws SQLException {
        return switch (known.get(digest(claim))) {
            case Status.Inserted(long id) -> {
                ClaimedRow.remember(session, claim, id, begin);
                yield new Acquisition.Acquired(claim.reservation().hold(), false);
            }
            case Status.Found(Row row) -> {
                claim.onRowFound().run();
                yield row.canBeTakenOver()
                        ? dialect.newClaim(session, claim).runAfter(StandardClaim.Insert.SKIPPED)
                        : row.replyTo(claim.reservation());
            }
            case Status.Locked _ -> dialect.newClaim(session, claim).runAfter(StandardClaim.Insert.LOCKED);
            case Status.Undecided _ -> dialect.newClaim(session, claim).run();
            case null -> dialect.newClaim(session, claim).run();
        };
    }

    static Map<Digest, Status> undecided(List<Claim> claims) {
        return claims.stream().collect(Collectors.toMap(InnoDbBatch::digest, any -> new Status.Undecided()));
    }

    /** Reads the status of an inserted key from the columns {@code digest} and {@code id}. */
    static Map.Entry<Digest, Status> inserted(ResultSet row) throws SQLException {
        return Map.entry(digest(row), new Status.Inserted(row.getLong("id")));
    }

    static Digest digest(Claim claim) {
        return claim.reservation().digest();
    }

    private static Digest digest(ResultSet row) throws SQLException {
        return new Digest(Bytes.of(row.getBytes("digest")));
    }
}
