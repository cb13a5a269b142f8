// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.time.Duration;
import java.util.Map;

/**
 * The statements of calls, which all databases share. A {@link Dialect} may word any of them differently. <code>:owner</code> is always the
 * owner that a row must have, and <code>:new_owner</code> the one that it gets.
 *
 * <p>A row is <code>{absent}</code> if acquire may take it over. A lease that expires at a millisecond is still in force
 * during it: both ends are cut to milliseconds, and an owner must never be overtaken a moment early.
 */
public enum SqlStatement implements Sql {
    /** For how many more milliseconds a key may be used. */
    TIME_LEFT(Locks.NONE, """
            SELECT :usable_until - {now} AS time_left"""),

    /**
     * Changes nothing, or fails if there is a row. Not INSERT … SELECT: for that some databases lock the counter of the whole table
     * while it waits for one row, so that the first calls of all other keys wait, too.
     */
    RESERVE(Locks.ONE, """
            INSERT INTO {reservation}
              ({call_columns} state, attempt, reserved_at, lease_until, expires_at)
            VALUES ({call_values} 'P', 1, {now}, {now} + :lease, {reserved_expiry})"""),

    /**
     * In the caller's transaction; waits for no other one. Changes nothing, or fails if there is a row or one that has yet to
     * commit.
     */
    CLAIM(Locks.SEVERAL, """
            INSERT INTO {reservation}
              ({call_columns} state, result, attempt, reserved_at, lease_until, handled_at, expires_at)
            VALUES ({call_values} :state, :result, 1, {claim_times})"""),

    /** A row that only its transaction sees. It is released, and expires, in case DDL commits it. */
    INSERT_MARKER(Locks.SEVERAL, """
            INSERT INTO {reservation}
              (digest, owner, fingerprint, tenant_id, operation, key_text, recovery, state, attempt, reserved_at, lease_until, expires_at)
            VALUES (:digest, :owner, :fingerprint, '-', 'batch marker', 'marker', 'A', 'R', 1, 0, 0, {now} + :retention)"""),

    DELETE_MARKER(Locks.SEVERAL, """
            DELETE FROM {reservation} WHERE digest = :digest AND owner = :owner"""),

    READ(Locks.NONE, """
            SELECT {row_columns}, l.lease_until - {now} AS renewed_left
            FROM {reservation} r
            LEFT JOIN {lease} l ON l.reservation_id = r.id AND l.owner = r.owner
            WHERE r.digest = :digest"""),

    /** Locks a row whose lease is to be dropped. Not every database has SELECT … FOR UPDATE, or counts a row that stays the same. */
    LOCK_EXPIRED(Locks.SEVERAL, """
            UPDATE {reservation} SET lease_until = lease_until - 1
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND ({absent} OR {lease_expired})"""),

    /** Waits for a renewal that is under way, so that the statement after it sees that renewal; a lease that goes on is left. */
    DROP_EXPIRED_LEASE(Locks.SEVERAL, """
            DELETE FROM {lease} WHERE reservation_id = :id AND (owner <> :owner OR lease_until < {now})"""),

    TAKE_OVER(Locks.ONE, """
            UPDATE {reservation}
            SET owner = :new_owner, fingerprint = :fingerprint, operation = :operation, key_text = :key, recovery = :recovery,
                <<2:fingerprint_by_name = :second_fingerprint, of_method = :of_method,>>
                lease_until = {now} + :lease, expires_at = {reserved_expiry},
                state = 'P', attempt = attempt + 1, reserved_at = {now},
                handled_at = NULL, result = NULL, failure_note = NULL,
                doubt_at = NULL, doubt_reason = NULL, asked = 0, ask_at = NULL, verdict_note = NULL
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND {absent}"""),

    DISCARD(Locks.ONE, """
            DELETE FROM {reservation} WHERE id = :id AND owner = :owner AND attempt = :attempt AND {absent}"""),

    /**
     * Once for each attempt. A success is retained for no less than was reserved: a token may still be valid. By the row, not by
     * its digest: that entry of an index stays unlocked, so that duplicates, and neighbours that gap locks make wait with them, go
     * on.
     */
    COMPLETE(Locks.ONE, """
            UPDATE {reservation} SET {completed} WHERE id = :id AND owner = :owner AND {unfinished}"""),

    /** Completes a claim in the transaction that made it. */
    COMPLETE_CLAIM(Locks.SEVERAL, """
            UPDATE {reservation} SET {completed} WHERE digest = :digest AND owner = :owner"""),

    /**
     * What was recorded as a success has another result. Not <code>state = 'S'</code>, for the reason that {@link #UNFINISHED} has.
     */
    AMEND(Locks.ONE, """
            UPDATE {reservation} SET result = :result
            WHERE digest = :digest AND owner = :owner AND state NOT IN ('P', 'C', 'R', 'D')"""),

    RELEASE(Locks.ONE, """
            UPDATE {reservation} SET state = 'R', {released}
            WHERE id = :id AND owner = :owner AND {unfinished}"""),

    /** Leaves a {@link io.idempotent.internal.store.ChildKeyUse} for the next attempt. */
    NOTE_CHILD_KEY_USE(Locks.ONE, """
            UPDATE {reservation} SET result = :result, expires_at = {reserved_expiry}
            WHERE id = :id AND owner = :owner AND state NOT IN ('S', 'D')"""),

    /** Releases what this owner has completed. */
    REVOKE(Locks.ONE, """
            UPDATE {reservation} SET state = 'R', result = NULL, {released}
            WHERE id = :id AND owner = :owner AND state NOT IN ('P', 'C', 'R', 'D')"""),

    /** Releases the record of a job's late run, which may have been a claim. */
    END_PERIOD(Locks.ONE, """
            UPDATE {reservation} SET state = 'C', result = NULL, {released}
            WHERE digest = :digest AND owner = :owner AND state NOT IN ('P', 'C', 'R', 'D')"""),

    DOUBT(Locks.ONE, """
            UPDATE {reservation}
            SET state = 'D', doubt_at = {present}, doubt_reason = :reason, ask_at = {present} + :delay
            WHERE id = :id AND owner = :owner AND {unfinished}"""),

    RETRACT(Locks.ONE, """
            UPDATE {reservation} SET state = 'R', {released}
            WHERE digest = :digest AND owner = :owner AND {unfinished}"""),

    RESULTS(Locks.NONE, """
            SELECT result FROM {reservation} WHERE digest IN (:digest) AND owner IN (:owner)"""),

    STATE_OF(Locks.NONE, """
            SELECT state FROM {reservation} WHERE id = :id AND owner = :owner"""),

    /** Those that no transaction is working on, as that of a method which has yet to commit. */
    UNLOCKED(Locks.SEVERAL, """
            SELECT id FROM {reservation} WHERE id IN (:ids) FOR UPDATE SKIP LOCKED"""),

    MARK_EXPIRED_IN_DOUBT(Locks.SEVERAL, """
            UPDATE {reservation}
            SET state = 'D', doubt_at = {present}, doubt_reason = 'L', ask_at = {present}
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND recovery = 'D' AND {lease_expired}"""),

    /** A plain read, on purpose without a lock: a commit point may hold the rows. */
    LEASES(Locks.NONE, """
            SELECT r.id, r.owner, l.owner AS lease_owner
            FROM {reservation} r
            LEFT JOIN {lease} l ON l.reservation_id = r.id
            WHERE r.{unfinished} AND r.id IN (:ids)"""),

    LOCK_LEASES(Locks.SEVERAL, """
            SELECT reservation_id FROM {lease} WHERE reservation_id IN (:ids) FOR UPDATE SKIP LOCKED""");

    /** How long a released key leaves its row: it is as good as none, but operators can inspect it. */
    public static final Duration RELEASED_RETENTION = Duration.ofMinutes(10);

    /** The purge leaves the expired row of a job for at least this long. */
    public static final Duration JOB_RETENTION = Duration.ofDays(7);

    /** Shortens the retention of a released row. */
    static final String RELEASED =
            "handled_at = {present}, expires_at = LEAST(expires_at, {present} + " + RELEASED_RETENTION.toMillis() + ")";

    /** Longer than any retention, and short enough to be added to a time. */
    public static final Duration MAX_RETENTION = Duration.ofDays(1_000_000);

    /** In progress, with both leases expired. */
    static final String LEASE_EXPIRED = """
            ({unfinished} AND lease_until < {now}
             AND NOT EXISTS (SELECT 1 FROM {lease} l
                             WHERE l.reservation_id = {reservation}.id
                               AND l.owner = {reservation}.owner AND l.lease_until >= {now}))""";

    /**
     * In progress, whether or not the lease has expired: while no other attempt has the row, its owner is still in time.
     * Not <code>state = 'P'</code>: for that a planner may search the index on states, through all calls in progress and
     * all old versions of rows that a long transaction keeps, instead of the primary key.
     */
    public static final String UNFINISHED = "state NOT IN ('S', 'C', 'R', 'D')";

    /** Released, or past its retention, or in progress with both leases expired and allowed to run again. */
    static final String ABSENT = """
            (state IN ('R', 'C')
             OR (state = 'S' AND expires_at <= {now})
             OR (recovery = 'A' AND {lease_expired}))""";

    /** What {@link Row#read} needs, apart from the renewed lease. */
    private static final String ROW_COLUMNS = """
            r.id, r.attempt, r.state, r.owner, r.fingerprint, r.recovery, r.result,
            <<2:r.fingerprint_by_name|{no_fingerprint}>> AS second_fingerprint,
            r.lease_until - {now} AS lease_left, r.expires_at - {now} AS retention_left""";

    /** The placeholders of these statements. A dialect may replace any of them. */
    public static final Map<String, String> FRAGMENTS = Map.ofEntries(
            Map.entry(
                    "call_columns",
                    "digest, tenant_id, operation, key_text, owner, fingerprint, recovery, <<2:fingerprint_by_name, of_method,>>"),
            Map.entry(
                    "call_values",
                    ":digest, :tenant, :operation, :key, :new_owner, :fingerprint, :recovery, <<2::second_fingerprint, :of_method,>>"),
            Map.entry("claim_times", "{now}, {now}, {now}, {now} + :retention"),
            Map.entry("row_columns", ROW_COLUMNS),
            Map.entry("no_fingerprint", "NULL"),
            Map.entry("reserved_expiry", "GREATEST({now} + :retention, :min_expiry)"),
            Map.entry(
                    "completed",
                    "state = :state, result = :result, failure_note = :failure, handled_at = {present}, expires_at = {completed_expiry}"),
            Map.entry(
                    "completed_expiry",
                    "LEAST(GREATEST(expires_at, {present} + :retention), {present} + :max_retention)"),
            Map.entry("absent", ABSENT),
            Map.entry("released", RELEASED),
            Map.entry("lease_expired", LEASE_EXPIRED),
            Map.entry("unfinished", UNFINISHED));

    private final Locks locks;
    private final String template;

    SqlStatement(Locks locks, String template) {
        this.locks = locks;
        this.template = template;
    }

    @Override
    public Locks locks() {
        return locks;
    }

    @Override
    public String template() {
        return template;
    }
}
