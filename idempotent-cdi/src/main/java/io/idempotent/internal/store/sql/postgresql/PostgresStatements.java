// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.postgresql;

import java.util.Map;

import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.admin.AdminStatement;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.internal.store.sql.statement.SqlStatement;

/** The statements and expressions that have their own text on PostgreSQL. */
final class PostgresStatements {
    /**
     * The start time of the transaction, in epoch milliseconds. At every isolation level, a statement sees everything
     * that was committed before this time. So if a lease has expired by this time, a renewal that the statement does
     * not see was committed too late to count. The expression uses date_part, because EXTRACT computes with slow
     * decimals.
     */
    static final String NOW = "CAST(FLOOR(date_part('epoch', now()) * 1000) AS BIGINT)";

    /**
     * The time at which the database evaluates this expression, in epoch milliseconds. A new lease starts at this time,
     * and not at {@link #NOW}, because the pool may have begun the transaction long before it hands out the connection.
     * The node counts the lease from the moment it has the connection, so a lease that started at {@code NOW} could
     * expire in the database while the node still relies on it.
     */
    static final String PRESENT = "CAST(FLOOR(date_part('epoch', clock_timestamp()) * 1000) AS BIGINT)";

    /** The condition for one row. It includes the digest, which selects the partition of a partitioned table. */
    static final String THIS_ROW = "digest = :digest AND id = :id";

    /**
     * The values that describe a call in an insert. The parameter <code>:second_fingerprint</code> is cast, because it
     * can be NULL, which has no type in a SELECT list.
     */
    static final String CALL_VALUES =
            ":digest, :tenant, :operation, :key, :new_owner, :fingerprint, :recovery, <<2:CAST(:second_fingerprint AS BYTEA), :of_method,>>";

    /**
     * Inserts a reservation. The subquery reads the clock once for all time columns. OFFSET 0 keeps the planner from
     * inlining the subquery, which would repeat the clock expression in each column. That would be slower, because
     * PostgreSQL initialises every expression again at each execution.
     */
    private static final String RESERVE = """
            INSERT INTO {reservation}
              ({call_columns} state, attempt, reserved_at, lease_until, expires_at)
            SELECT {call_values} 'P', 1, t, t + :lease, GREATEST(t + :retention, :min_expiry)
            FROM (SELECT {present} AS t OFFSET 0) AS clock
            WHERE t <= :usable_until AND {timeouts}""";

    private static final String UNLESS_PRESENT = " ON CONFLICT (digest) DO NOTHING";

    /**
     * Inserts a reservation like {@link SqlStatement#RESERVE}, but its commit does not wait for the disk. That setting
     * ends with the transaction, so the connection returns to the application's pool unchanged.
     */
    static final Sql RESERVE_ASYNC = Sql.of(
            Locks.ONE, RESERVE + " AND set_config('synchronous_commit', 'off', TRUE) IS NOT NULL" + UNLESS_PRESENT);

    /**
     * Inserts one row for each element of the arrays. The lock timeout is long enough for another group to commit, and
     * ends before PostgreSQL looks for a deadlock, whose victim could be the application. The commit is asynchronous
     * only if all rows allow that. The subquery hides the number of digests from the planner, so one plan serves all.
     */
    static final Sql RESERVE_GROUP = Sql.of(Locks.SEVERAL, """
            INSERT INTO {reservation} ({call_columns} state, attempt, reserved_at, lease_until, expires_at)
            SELECT digest, tenant_id, operation, key_text, owner, fingerprint, recovery, <<2:by_name, of_method,>>
                   'P', 1, t, t + lease, GREATEST(t + retention, min_expiry)
            FROM (SELECT UNNEST((SELECT CAST(:digest AS BYTEA[]))) AS digest, UNNEST(CAST(:tenant AS VARCHAR[])) AS tenant_id,
                    UNNEST(CAST(:operation AS VARCHAR[])) AS operation, UNNEST(CAST(:key AS VARCHAR[])) AS key_text,
                    UNNEST(CAST(:new_owner AS BYTEA[])) AS owner, UNNEST(CAST(:fingerprint AS BYTEA[])) AS fingerprint,
                    <<2:UNNEST(CAST(:second_fingerprint AS BYTEA[])) AS by_name, UNNEST(CAST(:of_method AS BIGINT[])) AS of_method,>>
                    UNNEST(CAST(:recovery AS VARCHAR[])) AS recovery, UNNEST(CAST(:lease AS BIGINT[])) AS lease,
                    UNNEST(CAST(:retention AS BIGINT[])) AS retention, UNNEST(CAST(:min_expiry AS BIGINT[])) AS min_expiry,
                    UNNEST(CAST(:usable_until AS BIGINT[])) AS usable_until) AS v,
                 (SELECT {present} AS t, set_config('lock_timeout', '50', TRUE) AS short_wait,
                    CASE WHEN 1 = ALL(CAST(:async AS BIGINT[])) THEN set_config('synchronous_commit', 'off', TRUE) END AS async
                  WHERE {timeouts} OFFSET 0) AS clock
            WHERE t <= usable_until
            ON CONFLICT (digest) DO NOTHING RETURNING owner, id""");

    /** It leaves a row with a result alone. That result is a note of child keys, which the next attempt must read. */
    static final Sql TAKE_OVER_RELEASED = Sql.of(
            Locks.ONE,
            "UPDATE {reservation} SET {taken_over} WHERE digest = :digest AND state = 'C' AND result IS NULL"
                    + " AND attempt < "
                    + Row.FencingToken.MAX_ATTEMPT + " AND {timeouts} RETURNING id, attempt");

    /**
     * Renews many leases with one statement, whose parameters are arrays. It returns each reservation that is still in
     * progress under the same owner, and whether its lease was renewed.
     *
     * <p>The reservations are only read, without a lock, because a method's transaction may have locked them to
     * complete them. A lease row is written only if it is unchanged since it was read, which FOR UPDATE checks again.
     * OFFSET 0, here and in the query for orphaned leases, makes the planner look up each row in the index. Otherwise
     * it may plan a scan of the whole table while the table is small, and cache that plan.
     */
    static final Sql RENEW = Sql.of(Locks.SEVERAL, """
            WITH live AS MATERIALIZED (
              SELECT w.id, w.owner, w.lease, l.owner AS lease_owner
              FROM UNNEST(CAST(:digest AS BYTEA[]), CAST(:id AS BIGINT[]), CAST(:owner AS BYTEA[]), CAST(:lease AS BIGINT[]))
                AS w (digest, id, owner, lease)
              JOIN LATERAL (SELECT 1 FROM {reservation} r
                            WHERE r.digest = w.digest AND r.id = w.id AND r.owner = w.owner AND r.{unfinished} OFFSET 0) AS r ON TRUE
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
     * The assignment that moves {@code lease_until} into the future when a call with {@code Recovery.RECONCILE}
     * completes. A periodic scan looks for the expired leases of such calls. The index of that scan contains
     * completed rows, too, in tables that have {@code migration-3.sql}, so without this assignment the scan would read
     * those rows again and again.
     *
     * <p>Without {@code migration-7.sql}, that index also has the records that a client's key encrypts. The rows of all
     * other calls keep their value, so that their update writes no index (a heap-only update).
     */
    private static final String EXCLUDE_FROM_LEASE_SCAN =
            "lease_until = CASE WHEN r.recovery IN ('A'<<NARROW_LEASE_INDEX:, 'K'>>) THEN r.lease_until ELSE r.expires_at END";

    static final String COMPLETE_APART = "UPDATE {reservation} r SET {completed}, " + EXCLUDE_FROM_LEASE_SCAN
            + " WHERE {this_row} AND owner = :owner AND {unfinished}";

    /**
     * The SET clause that writes a call's outcome in an INSERT … ON CONFLICT DO UPDATE. In such a statement, a column
     * that is read must be qualified with its table.
     */
    private static final String COMPLETED = """
            state = :state, result = :result, failure_note = :failure, handled_at = {present},
            expires_at = LEAST(GREATEST(r.expires_at, {present} + :retention), {present} + :max_retention)""";

    private static final String COMPLETE =
            upsert(":id", COMPLETED + ", " + EXCLUDE_FROM_LEASE_SCAN, "r.id = EXCLUDED.id AND r.{unfinished}");

    private static final String COMPLETE_CLAIM = upsert("0", COMPLETED, "TRUE");

    private static final String AMEND = upsert("0", "result = :result", "r.state = 'S'");

    /**
     * Counts the records in doubt (nobody knows whether the call took effect) by operation. The condition on
     * {@code ask_at} is true for every such record. It is only there to let the query use the partial index of
     * {@code migration-3.sql}.
     */
    private static final String OPERATIONS_IN_DOUBT = """
            SELECT operation, COUNT(*) AS records, MIN(doubt_at) AS oldest
            FROM {reservation} WHERE state = 'D' AND ask_at IS NOT NULL GROUP BY operation""";

    /** Lists the records in doubt. The condition on {@code ask_at} lets this query use the partial index, too. */
    private static final String OLDEST_IN_DOUBT = """
            SELECT {record} WHERE r.state = 'D' AND r.ask_at IS NOT NULL ORDER BY r.doubt_at, r.id {limit}""";

    /** The shared statements that have a different text on PostgreSQL. */
    static final Map<Sql, String> TEMPLATES = Map.of(
            SqlStatement.RESERVE, RESERVE + UNLESS_PRESENT,
            AdminStatement.OLDEST_IN_DOUBT, OLDEST_IN_DOUBT,
            SqlStatement.COMPLETE, COMPLETE_APART,
            AdminStatement.OPERATIONS_IN_DOUBT, OPERATIONS_IN_DOUBT,
            AdminStatement.ORPHANED_LEASES, ORPHANED_LEASES);

    /** The shared statements that have a different text when they run in the caller's transaction. */
    static final Map<Sql, String> TEMPLATES_IN_CALLERS = Map.of(
            SqlStatement.COMPLETE, COMPLETE, SqlStatement.COMPLETE_CLAIM, COMPLETE_CLAIM, SqlStatement.AMEND, AMEND);

    private PostgresStatements() {}

    /**
     * Builds an INSERT … ON CONFLICT DO UPDATE whose only purpose is to update one existing row in the method's
     * transaction. A plain UPDATE does not work at SERIALIZABLE: its search counts as a read of the index, so calls
     * with different keys would fail with serialization errors. The conflict is on the digest, because a partitioned
     * table has no unique index on the id.
     *
     * <p>If the row is gone, the statement inserts a dummy row in the state "released". It then reports that it changed
     * no row, which makes the library roll the transaction back.
     */
    private static String upsert(String id, String assignments, String condition) {
        return """
                INSERT INTO {reservation} AS r
                  (id, digest, state, tenant_id, operation, key_text, attempt, reserved_at, lease_until, expires_at, owner, fingerprint)
                OVERRIDING SYSTEM VALUE
                """ + "VALUES (" + id + ", :digest, 'R', '-', '', '', 1, 0, 0, 0, :owner, :owner)"
                + " ON CONFLICT (digest) DO UPDATE SET " + assignments
                + " WHERE r.owner = EXCLUDED.owner AND " + condition
                + " RETURNING CASE r.state WHEN 'R' THEN 0 ELSE 1 END";
    }
}
