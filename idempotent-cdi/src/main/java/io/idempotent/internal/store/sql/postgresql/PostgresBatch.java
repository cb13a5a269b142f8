// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.postgresql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.FreshClaim;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.Session.SqlFunction;
import io.idempotent.internal.store.sql.standard.StandardDialect;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Reservation;

/**
 * Claims many keys on PostgreSQL. One statement inserts the new keys of a chunk, and a second one reads the rows of the
 * other keys. Keys are claimed one by one only if their old row has to be replaced, or if another transaction holds a
 * key of the chunk.
 */
final class PostgresBatch {
    private static final int CHUNK = 500;

    /**
     * Inserts the new keys of a chunk. Each of the {@link PostgresClaim#parameters} is an array. The statement takes
     * the advisory locks in the order of the arrays. At the first lock that it does not get, it stops and inserts
     * nothing, because otherwise two overlapping batches could each block the other.
     *
     * <p>UNNEST is in the SELECT list, because in FROM it would first copy each array into a table. The subquery around
     * the digests hides their number from the planner. If the planner saw fewer than ten digests, it would plan each
     * execution again instead of using its cached plan.
     */
    static final Sql CLAIM = Sql.of(
            Locks.SEVERAL,
            """
            WITH v AS MATERIALIZED (
              SELECT * FROM (
                SELECT UNNEST((SELECT CAST(:digest AS BYTEA[]))) AS digest, UNNEST(CAST(:tenant AS VARCHAR[])) AS tenant_id,
                       UNNEST(CAST(:operation AS VARCHAR[])) AS operation, UNNEST(CAST(:key AS VARCHAR[])) AS key_text,
                       UNNEST(CAST(:new_owner AS BYTEA[])) AS owner, UNNEST(CAST(:fingerprint AS BYTEA[])) AS fingerprint,
                       <<2:UNNEST(CAST(:second_fingerprint AS BYTEA[])) AS by_name, UNNEST(CAST(:of_method AS BIGINT[])) AS of_method,>>
                       UNNEST(CAST(:recovery AS VARCHAR[])) AS recovery, UNNEST(CAST(:state AS VARCHAR[])) AS state,
                       UNNEST(CAST(:result AS BYTEA[])) AS result, UNNEST(CAST(:retention AS BIGINT[])) AS retention,
                       UNNEST(CAST(:lock AS BIGINT[])) AS lock_number) AS v
            """ + "WHERE NOT " + PostgresClaim.isDuplicate("v.digest", "{now}") + ") " + PostgresClaim.INSERT_INTO + """
            SELECT digest, tenant_id, operation, key_text, owner, fingerprint, recovery, <<2:by_name, of_method,>>
                   state, result, 1, t, t, t, t + retention
            FROM v, (SELECT {present} AS t) AS clock
            """
                    + "WHERE NOT EXISTS (SELECT 1 FROM v WHERE NOT "
                    + PostgresClaim.tryLockToInsert("v.lock_number") + ")"
                    + " ON CONFLICT (digest) DO NOTHING RETURNING digest");

    private static final PostgresLastValue KEEPING_LAST_VALUE = new PostgresLastValue(CLAIM);

    /**
     * Reads the rows of many keys with their leases. OFFSET 0 makes the planner look up each row in the index instead
     * of scanning the table, as in {@link PostgresStatements#RENEW}.
     */
    static final Sql READ = Sql.of(Locks.NONE, """
            SELECT v.digest, {row_columns}, l.lease_until - {now} AS renewed_left
            FROM UNNEST((SELECT CAST(:digests AS BYTEA[]))) AS v (digest)
            JOIN LATERAL (SELECT * FROM {reservation} WHERE digest = v.digest OFFSET 0) AS r ON TRUE
            LEFT JOIN LATERAL (SELECT lease_until FROM {lease}
                               WHERE reservation_id = r.id AND owner = r.owner OFFSET 0) AS l ON TRUE""");

    /**
     * Reads the rows of those keys of a batch that need no advisory lock, so that they are not counted against the
     * {@link PostgresLockBudget}. Usually these are the keys that already have a row. At SERIALIZABLE every key needs a
     * lock (see {@link PostgresClaim#isDuplicate}), so the query then returns no rows.
     */
    static final Sql READ_UNLESS_SERIALIZABLE =
            Sql.of(Locks.NONE, READ.template() + " WHERE current_setting('transaction_isolation') <> 'serializable'");

    private PostgresBatch() {}

    /**
     * Claims the keys in their order, and returns their replies up to and including the first rejection.
     *
     * @param alone claims one key on its own. It is used if the statements for the whole batch have neither inserted
     *     the key's row nor found a row that still blocks the key
     */
    static List<Acquisition> claim(
            Session session, List<Claim> claims, PostgresLockBudget locks, SqlFunction<Claim, Acquisition> alone)
            throws SQLException {
        Map<Digest, Row> rows = new HashMap<>();
        if (!locks.tryTake(session, claims.size())) {
            // Locks for all keys would exceed the limit on advisory locks. Duplicates need no locks, so find them, and
            // count only the new keys against the limit.
            rows.putAll(read(session, READ_UNLESS_SERIALIZABLE, claims));
            locks.take(session, claims.size() - rows.size());
        }
        List<Acquisition> replies = new ArrayList<>();
        while (replies.size() < claims.size() && StandardDialect.shouldContinue(replies)) {
            List<Claim> chunk = claims.subList(replies.size(), Math.min(replies.size() + CHUNK, claims.size()));
            List<Claim> unknown = except(rows.keySet(), chunk);
            Set<Digest> inserted = insert(session, unknown);
            List<Claim> skipped = except(inserted, unknown);
            Map<Digest, Row> unlocked = read(session, READ_UNLESS_SERIALIZABLE, skipped);
            locks.take(session, -unlocked.size());
            rows.putAll(unlocked);
            rows.putAll(read(session, READ, except(unlocked.keySet(), skipped)));
            replies.addAll(StandardDialect.untilRejected(chunk, claim -> {
                Reservation call = claim.reservation();
                if (inserted.contains(call.digest())) {
                    return new Acquisition.Acquired(call.hold(), false);
                }
                Row row = rows.get(call.digest());
                return row == null ? alone.apply(claim) : row.replyTo(call);
            }));
        }
        return replies;
    }

    private static List<Claim> except(Set<Digest> digests, List<Claim> claims) {
        return claims.stream()
                .filter(claim -> !digests.contains(claim.reservation().digest()))
                .toList();
    }

    private static Set<Digest> insert(Session session, List<Claim> claims) throws SQLException {
        if (claims.isEmpty()) {
            return Set.of();
        }
        long sentAt = System.nanoTime();
        Parameters columns =
                Parameters.arrays(claims.stream().map(PostgresClaim::parameters).toList());
        Set<Digest> inserted = Set.copyOf(KEEPING_LAST_VALUE.insert(session, PostgresBatch::digest, columns));
        FreshClaim.remember(
                session,
                claims.stream()
                        .filter(claim -> inserted.contains(claim.reservation().digest()))
                        .toList(),
                sentAt);
        return inserted;
    }

    /**
     * Reads the rows of the given keys, and leaves out the released or expired rows that a new attempt may take over.
     */
    private static Map<Digest, Row> read(Session session, Sql query, List<Claim> claims) throws SQLException {
        Map<Digest, Row> rows = new HashMap<>();
        if (!claims.isEmpty()) {
            List<Digest> digests =
                    claims.stream().map(claim -> claim.reservation().digest()).toList();
            session.find(
                            query,
                            row -> Map.entry(digest(row), Row.read(row)),
                            Parameters.of("digests", new Parameters.Array(digests)))
                    .forEach(found -> rows.put(found.getKey(), found.getValue()));
            rows.values().removeIf(Row::canBeTakenOver);
        }
        return rows;
    }

    private static Digest digest(ResultSet row) throws SQLException {
        return new Digest(Bytes.of(row.getBytes("digest")));
    }
}
