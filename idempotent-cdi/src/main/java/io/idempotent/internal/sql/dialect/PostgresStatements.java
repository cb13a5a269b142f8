// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql.dialect;

import java.util.Map;

import io.idempotent.internal.sql.Sql;
import io.idempotent.internal.sql.Sql.Locks;
import io.idempotent.internal.sql.SqlStatement;
import io.idempotent.internal.sql.admin.AdminStatement;

/** PostgreSQL's wording of statements. */
final class PostgresStatements {
    /**
     * The transaction's time: at every isolation level it is not later than what a statement sees, so a renewal that is
     * too young to be seen was committed after the lease had expired. Not EXTRACT, which computes in slow decimals.
     */
    static final String NOW = "CAST(FLOOR(date_part('epoch', now()) * 1000) AS BIGINT)";

    static final String PRESENT = "CAST(FLOOR(date_part('epoch', clock_timestamp()) * 1000) AS BIGINT)";

    /** In a SELECT list, a NULL has no type without a cast. */
    static final String CALL_VALUES =
            ":digest, :tenant, :operation, :key, :new_owner, :fingerprint, :recovery, <<2:CAST(:second_fingerprint AS BYTEA), :of_method,>>";

    /** OFFSET keeps the planner from copying the clock's functions, which are set up anew at each execution. */
    private static final String RESERVE = """
            INSERT INTO {reservation}
              ({call_columns} state, attempt, reserved_at, lease_until, expires_at)
            SELECT {call_values} 'P', 1, t, t + :lease, GREATEST(t + :retention, :min_expiry)
            FROM (SELECT {now} AS t OFFSET 0) AS clock
            WHERE {timeouts}""";

    private static final String UNLESS_PRESENT = " ON CONFLICT (digest) DO NOTHING";

    /** As {@link SqlStatement#RESERVE}. The setting ends with the transaction: the connection goes back to the application's pool. */
    static final Sql RESERVE_ASYNC = Sql.of(
            Locks.ONE, RESERVE + " AND set_config('synchronous_commit', 'off', TRUE) IS NOT NULL" + UNLESS_PRESENT);

    /**
     * The parameters are arrays. Returns the rows that are in progress and still their owner's, and whether their lease
     * is confirmed.
     *
     * <p>Only reads the reservations, without a lock: a commit point may hold them. A lease row is written only if it still is
     * as it was seen, which FOR UPDATE looks at again. OFFSET, here and where leases are purged, keeps each read a lookup in
     * the index, row by row: a join may be planned, and cached, as a read of the whole table while that is small.
     */
    static final Sql RENEW = Sql.of(Locks.SEVERAL, """
            WITH live AS MATERIALIZED (
              SELECT w.id, w.owner, w.lease, l.owner AS lease_owner
              FROM UNNEST(CAST(:id AS BIGINT[]), CAST(:owner AS BYTEA[]), CAST(:lease AS BIGINT[])) AS w (id, owner, lease)
              JOIN LATERAL (SELECT 1 FROM {reservation} r
                            WHERE r.id = w.id AND r.owner = w.owner AND r.{unfinished} OFFSET 0) AS r ON TRUE
              LEFT JOIN LATERAL (SELECT owner FROM {lease}
                                 WHERE reservation_id = w.id OFFSET 0) AS l ON TRUE
              WHERE {timeouts}),
            held AS MATERIALIZED (
              SELECT l.reservation_id FROM {lease} l
              JOIN live ON live.id = l.reservation_id AND live.lease_owner = l.owner
              FOR UPDATE OF l SKIP LOCKED),
            prolonged AS (
              UPDATE {lease} l SET owner = live.owner, lease_until = {now} + live.lease
              FROM live JOIN held ON held.reservation_id = live.id
              WHERE l.reservation_id = live.id
              RETURNING l.reservation_id),
            begun AS (
              INSERT INTO {lease} (reservation_id, owner, lease_until)
              SELECT id, owner, {now} + lease FROM live WHERE lease_owner IS NULL ORDER BY id
              RETURNING reservation_id)
            SELECT id, owner,
                   id IN (SELECT reservation_id FROM prolonged UNION ALL SELECT reservation_id FROM begun) AS confirmed
            FROM live""");

    private static final String ORPHANED_LEASES = """
            SELECT reservation_id FROM {lease}
            WHERE lease_until < {now}
              AND NOT EXISTS (SELECT 1 FROM {reservation} r
                              WHERE r.id = {lease}.reservation_id AND r.{unfinished} OFFSET 0)
            {limit}""";

    /**
     * After migration 3 the index for expired leases holds all rows that may not run again, whatever their state. A completion moves
     * such a row out of the range that the scan reads. All other rows keep their value, so that the update stays heap-only.
     */
    private static final String LEASE_ENDED =
            "lease_until = CASE r.recovery WHEN 'A' THEN r.lease_until ELSE r.expires_at END";

    static final String COMPLETE_APART = "UPDATE {reservation} r SET {completed}, " + LEASE_ENDED
            + " WHERE id = :id AND owner = :owner AND {unfinished}";

    /** In an upsert, a column that is read needs its table. */
    private static final String COMPLETED = """
            state = :state, result = :result, failure_note = :failure, handled_at = {present},
            expires_at = LEAST(GREATEST(r.expires_at, {present} + :retention), {present} + :max_retention)""";

    private static final String COMPLETE =
            upsert(":id, CAST(:owner AS BYTEA) || :owner", "id", COMPLETED + ", " + LEASE_ENDED, "r.{unfinished}");

    private static final String COMPLETE_CLAIM = upsert("0, :digest", "digest", COMPLETED, "TRUE");

    private static final String AMEND = upsert("0, :digest", "digest", "result = :result", "r.state = 'S'");

    /** Every record in doubt has a time to be asked at. To say so lets the statement use the index of migration 3. */
    private static final String OPERATIONS_IN_DOUBT = """
            SELECT operation, COUNT(*) AS records, MIN(doubt_at) AS oldest
            FROM {reservation} WHERE state = 'D' AND ask_at IS NOT NULL GROUP BY operation""";

    /** For the same reason each of the two states has a query of its own, of which only one runs. */
    private static final String OLDEST_RECORDS = """
            WITH wanted AS (SELECT CAST(:state AS CHAR(1)) AS state)
            SELECT * FROM (
              SELECT {record} WHERE (SELECT state FROM wanted) = 'D' AND r.state = 'D' AND r.ask_at IS NOT NULL
              UNION ALL
              SELECT {record} WHERE (SELECT state FROM wanted) = 'P' AND r.state = 'P') AS r
            ORDER BY COALESCE(r.doubt_at, r.reserved_at), r.id {limit}""";

    /** The shared statements that are worded differently. */
    static final Map<Sql, String> TEMPLATES = Map.of(
            SqlStatement.RESERVE, RESERVE + UNLESS_PRESENT,
            AdminStatement.OLDEST_RECORDS, OLDEST_RECORDS,
            SqlStatement.COMPLETE, COMPLETE_APART,
            AdminStatement.OPERATIONS_IN_DOUBT, OPERATIONS_IN_DOUBT,
            AdminStatement.ORPHANED_LEASES, ORPHANED_LEASES);

    /** Those that are worded differently only in the caller's transaction. */
    static final Map<Sql, String> TEMPLATES_IN_CALLERS = Map.of(
            SqlStatement.COMPLETE, COMPLETE, SqlStatement.COMPLETE_CLAIM, COMPLETE_CLAIM, SqlStatement.AMEND, AMEND);

    private PostgresStatements() {}

    /**
     * Changes one row in the method's transaction, at every isolation level. Not an UPDATE, whose search would count as a read of the index: at
     * SERIALIZABLE calls with different keys would fail with serialization errors. If the row is gone, a released one is inserted. It
     * counts as no change, so that the transaction is rolled back.
     */
    private static String upsert(String idAndDigest, String uniqueColumn, String assignments, String condition) {
        return """
                INSERT INTO {reservation} AS r
                  (id, digest, state, tenant_id, operation, key_text, attempt, reserved_at, lease_until, expires_at, owner, fingerprint)
                OVERRIDING SYSTEM VALUE
                """ + "VALUES (" + idAndDigest + ", 'R', '-', '', '', 1, 0, 0, 0, :owner, :owner)"
                + " ON CONFLICT (" + uniqueColumn + ") DO UPDATE SET " + assignments
                + " WHERE r.owner = EXCLUDED.owner AND " + condition
                + " RETURNING CASE r.state WHEN 'R' THEN 0 ELSE 1 END";
    }
}
