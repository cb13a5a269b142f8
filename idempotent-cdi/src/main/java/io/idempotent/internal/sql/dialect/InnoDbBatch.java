// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql.dialect;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.idempotent.internal.sql.Claim;
import io.idempotent.internal.sql.ClaimedRow;
import io.idempotent.internal.sql.Parameters;
import io.idempotent.internal.sql.Row;
import io.idempotent.internal.sql.Session;
import io.idempotent.internal.sql.Sql;
import io.idempotent.internal.sql.Sql.Locks;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;

/**
 * Claims one chunk of a batch. Its keys are inserted together, without a read that would fix the snapshot of its items. If there are
 * duplicates, one query reads their rows, and the keys that have none are inserted together. Only the rest are claimed one by one.
 */
abstract class InnoDbBatch {
    /** The clock is read once for all rows, since its expression in each of them takes longer to parse. */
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

    /** What is known of a key. */
    sealed interface Status {
        record Inserted(long id) implements Status {}

        record Found(Row row) implements Status {}

        /** Its insert has waited for a lock for as long as a claim may. */
        record Locked() implements Status {}

        /** A single claim has to decide. */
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

    /** Inserts keys in their order. One without a status is not inserted: it is a duplicate, or was rolled back with another key. */
    abstract Map<Digest, Status> insert(List<Claim> claims) throws SQLException;

    /** Returns the database's time in microseconds. */
    final long readClock() throws SQLException {
        return session.first(CLOCK, row -> row.getLong(1), Parameters.NONE).orElseThrow();
    }

    /** Returns one row of {@link #INSERT}. */
    static Parameters values(Claim claim, long micros) {
        return ClaimedRow.parameters(claim).and("now", TimeUnit.MICROSECONDS.toMillis(micros));
    }

    /** The replies, up to the first rejection. */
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
            replies.add(reply(chunk.get(i)));
        }
        return replies;
    }

    private void read(List<Claim> claims) throws SQLException {
        if (claims.isEmpty()) {
            return;
        }
        if (session.connection().getTransactionIsolation() == Connection.TRANSACTION_SERIALIZABLE) {
            // The query would lock the gap of each new key.
            known.putAll(undecided(claims));
            return;
        }
        Parameters digests = Parameters.of(
                "digests", claims.stream().map(InnoDbBatch::digest).toList());
        session.find(READ, row -> Map.entry(digest(row), Row.read(row)), digests)
                .forEach(found -> known.put(found.getKey(), new Status.Found(found.getValue())));
    }

    /** Stops before a key that may be rejected: else two batches could each keep the other from running. */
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
                && !found.row().absent()
                && found.row().replyTo(claim.reservation()) instanceof Acquisition.Succeeded;
    }

    private Acquisition reply(Claim claim) throws SQLException {
        Status status = known.get(digest(claim));
        if (status instanceof Status.Inserted row) {
            ClaimedRow.remember(session, claim, row.id(), begin);
            return new Acquisition.Acquired(claim.reservation().hold(), false);
        }
        StandardClaim single = dialect.newClaim(session, claim);
        if (status instanceof Status.Found found) {
            claim.onRowFound().run();
            return found.row().absent()
                    ? single.runAfter(StandardClaim.Insert.SKIPPED)
                    : found.row().replyTo(claim.reservation());
        }
        return status instanceof Status.Locked ? single.runAfter(StandardClaim.Insert.LOCKED) : single.run();
    }

    static Map<Digest, Status> undecided(List<Claim> claims) {
        return claims.stream().collect(Collectors.toMap(InnoDbBatch::digest, any -> new Status.Undecided()));
    }

    /** Reads the columns {@code digest} and {@code id}. */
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
