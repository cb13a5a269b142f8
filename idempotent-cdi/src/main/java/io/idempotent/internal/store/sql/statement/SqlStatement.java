// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.statement;

import java.time.Duration;
import java.util.Map;

/**
 * The statements that idempotent calls run, which all databases share. A {@code Dialect} may replace the text of any of
 * them. A row's owner is the id of the attempt that holds its key. <code>:owner</code> is always the owner that a row
 * must have, and <code>:new_owner</code> is the owner that it gets.
 *
 * <p><code>{this_row}</code> finds a row by <code>:id</code>. A dialect may also use <code>:digest</code> there, so a
 * statement with that placeholder needs both parameters.
 *
 * <p>A row is <code>{absent}</code> if a new attempt may take it over. A lease is still valid during the millisecond in
 * which it expires, because times are cut to milliseconds and an owner must never lose its key early.
 */
public enum SqlStatement implements Sql {
    /** Returns the number of milliseconds until a key expires, by the database's clock. */
    TIME_LEFT(Locks.NONE, """
            SELECT :usable_until - {now} AS time_left"""),

    /**
     * Inserts the row of a reservation. If the key has a row, it fails or changes nothing, depending on the dialect. It
     * avoids INSERT … SELECT, for which some databases lock the table's id counter while the statement waits for one
     * row. That would make the first calls of all other keys wait, too.
     */
    RESERVE(Locks.ONE, """
            INSERT INTO {reservation}
              ({call_columns} state, attempt, reserved_at, lease_until, expires_at)
            VALUES ({call_values} 'P', {first_attempt}, {reserved_times})"""),

    /**
     * Inserts the row of a claim in the caller's transaction, without waiting for another transaction. If the key has a
     * row, committed or not, it fails or changes nothing.
     */
    CLAIM(Locks.SEVERAL, """
            INSERT INTO {reservation}
              ({call_columns} state, result, attempt, reserved_at, lease_until, handled_at, expires_at)
            VALUES ({call_values} :state, :result, 1, {claim_times})"""),

    /**
     * Inserts a temporary row, whose loss shows that the database has rolled a transaction back. It is in the lease
     * table, because an insert among the records can wait for the gap locks of other transactions, and draws a generated
     * id. If the row commits and the node then dies, the purge removes it as an orphan.
     */
    INSERT_MARKER(Locks.SEVERAL, """
            INSERT INTO {lease} (reservation_id, owner, lease_until) VALUES (:marker, :owner, {now} + :retention)"""),

    DELETE_MARKER(Locks.SEVERAL, """
            DELETE FROM {lease} WHERE reservation_id = :marker AND owner = :owner"""),

    /** Reads what {@code Row.readWithoutLease} needs. */
    READ_WITHOUT_LEASE(Locks.NONE, """
            SELECT {columns_without_lease}
            FROM {reservation} r WHERE r.digest = :digest"""),

    READ(Locks.NONE, """
            SELECT {row_columns}, l.lease_until - {now} AS renewed_left
            FROM {reservation} r
            LEFT JOIN {lease} l ON l.reservation_id = r.id AND l.owner = r.owner
            WHERE r.digest = :digest"""),

    /**
     * Locks an expired reservation before its lease row is deleted. The lock is taken by an UPDATE, because not every
     * database has SELECT … FOR UPDATE. The UPDATE really changes a value, because some databases do not count a row
     * whose values stay the same.
     */
    LOCK_EXPIRED(Locks.SEVERAL, """
            UPDATE {reservation} SET lease_until = lease_until - 1
            WHERE {this_row} AND owner = :owner AND attempt = :attempt AND ({absent} OR {lease_expired})"""),

    /**
     * Deletes the row of a renewed lease if that lease has expired or belongs to an earlier attempt. The deletion waits
     * for a renewal that is under way, so the next statement sees that renewal. A valid lease is not deleted.
     */
    DROP_EXPIRED_LEASE(Locks.SEVERAL, """
            DELETE FROM {lease} WHERE reservation_id = :id AND (owner <> :owner OR lease_until < {now})"""),

    TAKE_OVER(Locks.ONE, """
            UPDATE {reservation} SET {taken_over}
            WHERE {this_row} AND owner = :owner AND attempt = :attempt AND {absent}"""),

    DISCARD(Locks.ONE, """
            DELETE FROM {reservation} WHERE {this_row} AND owner = :owner AND attempt = :attempt AND {absent}"""),

    /** Gives a new row the note of the row that {@link #DISCARD} has deleted in the same transaction. */
    COPY_NOTE(Locks.ONE, """
            UPDATE {reservation} SET verdict_note = :note WHERE digest = :digest AND owner = :owner"""),

    /**
     * Writes the outcome into a reserved row, at most once per attempt. For a success, the row's expiry never moves to
     * an earlier time. The key may be a one-time token that is still valid, and without the row that token could be
     * used again.
     *
     * <p>The row is found by its id, so that the index entry of its digest stays unlocked. A lock on that entry would
     * make duplicates wait, and also calls whose keys are adjacent in the index.
     */
    COMPLETE(Locks.ONE, """
            UPDATE {reservation} SET {completed} WHERE {this_row} AND owner = :owner AND {unfinished}"""),

    /** Writes the outcome into a claimed row, in the transaction that inserted the row. */
    COMPLETE_CLAIM(Locks.SEVERAL, """
            UPDATE {reservation} SET {completed} WHERE digest = :digest AND owner = :owner"""),

    /**
     * Replaces the result of a call that is already recorded as a success. The condition excludes the other states
     * instead of testing <code>state = 'S'</code>, so that the query planner does not choose the slower index on the
     * state; see {@link #UNFINISHED}.
     */
    AMEND(Locks.ONE, """
            UPDATE {reservation} SET result = :result
            WHERE digest = :digest AND owner = :owner AND state NOT IN ('P', 'C', 'R', 'D')"""),

    RELEASE(Locks.ONE, """
            UPDATE {reservation} SET state = 'R', {released}
            WHERE {this_row} AND owner = :owner AND {unfinished}"""),

    /**
     * Records in the result column that an attempt may have sent child keys, which are idempotency keys that it derives
     * for its calls to other systems. The next attempt reads this {@link io.idempotent.internal.protocol.store.ChildKeyUse}.
     */
    NOTE_CHILD_KEY_USE(Locks.ONE, """
            UPDATE {reservation} SET result = :result, expires_at = {reserved_expiry}
            WHERE {this_row} AND owner = :owner AND state NOT IN ('S', 'D')"""),

    /** Releases a row that the same attempt has already completed, so that the call can run again. */
    REVOKE(Locks.ONE, """
            UPDATE {reservation} SET state = 'R', result = NULL, {released}
            WHERE {this_row} AND owner = :owner AND state NOT IN ('P', 'C', 'R', 'D')"""),

    /** Reads the row of a periodic job if its last run has succeeded, with the time since that run began. */
    LAST_RUN(Locks.NONE, """
            SELECT owner, result, expires_at - {now} AS retention_left, {now} - reserved_at AS run_age
            FROM {reservation} WHERE digest = :digest AND state NOT IN ('P', 'C', 'R', 'D')"""),

    /**
     * Releases the row of a periodic job after a late run or a change of its schedule. Otherwise the row would outlast the start of the
     * next run, which would be skipped as a duplicate. The row is found by its digest, because a run that has claimed
     * its key does not know the row's id.
     */
    END_PERIOD(Locks.ONE, """
            UPDATE {reservation} SET state = 'C', result = NULL, {released}
            WHERE digest = :digest AND owner = :owner AND state NOT IN ('P', 'C', 'R', 'D')"""),

    DOUBT(Locks.ONE, """
            UPDATE {reservation}
            SET state = 'D', doubt_at = {present}, doubt_reason = :reason, ask_at = {present} + :delay
            WHERE {this_row} AND owner = :owner AND {unfinished}"""),

    RETRACT(Locks.ONE, """
            UPDATE {reservation} SET state = 'R', {released}
            WHERE digest = :digest AND owner = :owner AND {unfinished}"""),

    RESULTS(Locks.NONE, """
            SELECT result FROM {reservation} WHERE digest IN (:digest) AND owner IN (:owner)"""),

    STATE_OF(Locks.NONE, """
            SELECT state FROM {reservation} WHERE {this_row} AND owner = :owner"""),

    /**
     * Locks and returns those of the given rows that no other transaction has locked. It skips, for example, the row of
     * a method that has yet to commit.
     */
    UNLOCKED(Locks.SEVERAL, """
            SELECT id FROM {reservation} WHERE id IN (:ids) FOR UPDATE SKIP LOCKED"""),

    /** Locks and returns a row, unless another transaction has locked it or it has another owner by now. */
    LOCK_AS_READ(Locks.NONE, """
            SELECT id FROM {reservation} WHERE {this_row} AND owner = :owner FOR UPDATE SKIP LOCKED"""),

    MARK_EXPIRED_IN_DOUBT(Locks.SEVERAL, """
            UPDATE {reservation}
            SET state = 'D', doubt_at = {present}, doubt_reason = 'L', ask_at = {present}
            WHERE {this_row} AND owner = :owner AND attempt = :attempt AND recovery = 'D' AND {lease_expired}"""),

    /**
     * Returns those of the given reservations that are still in progress. If a reservation has a row in the lease
     * table, the query also returns which attempt owns that row. It takes no lock on purpose, because a method's
     * transaction may have locked the reservations to complete them.
     */
    LEASES(Locks.NONE, """
            SELECT r.id, r.owner, l.owner AS lease_owner
            FROM {reservation} r
            LEFT JOIN {lease} l ON l.reservation_id = r.id
            WHERE r.{unfinished} AND r.id IN (:ids)"""),

    LOCK_LEASES(Locks.SEVERAL, """
            SELECT reservation_id FROM {lease} WHERE reservation_id IN (:ids) FOR UPDATE SKIP LOCKED""");

    /**
     * The time for which a row is retained after its attempt has released the key. The row blocks no call, but operators
     * can inspect it.
     */
    public static final Duration RELEASED_RETENTION = Duration.ofMinutes(10);

    /** The minimum time for which the purge leaves the expired row of a periodic job in place. */
    public static final Duration JOB_RETENTION = Duration.ofDays(7);

    /**
     * The SET clause that records when a row was released, and shortens its retention to {@link #RELEASED_RETENTION}.
     */
    static final String RELEASED =
            "handled_at = {present}, expires_at = LEAST(expires_at, {present} + " + RELEASED_RETENTION.toMillis() + ")";

    /** An upper bound that is longer than any real retention, but can be added to a timestamp without overflow. */
    public static final Duration MAX_RETENTION = Duration.ofDays(1_000_000);

    /** The condition for a row that is in progress and whose original and renewed leases have both expired. */
    static final String LEASE_EXPIRED = """
            ({unfinished} AND lease_until < {now}
             AND NOT EXISTS (SELECT 1 FROM {lease} l
                             WHERE l.reservation_id = {reservation}.id
                               AND l.owner = {reservation}.owner AND l.lease_until >= {now}))""";

    /**
     * The condition for a row that is in progress, even if its lease has expired: the owner may still complete the row
     * until another attempt takes it over.
     *
     * <p>It excludes the other states instead of testing <code>state = 'P'</code>. With that test, the query planner
     * may use the index on the state instead of the primary key, which is slow. The database would read the index
     * entries of all calls in progress, and those of all old row versions that a long transaction keeps alive.
     */
    public static final String UNFINISHED = "state NOT IN ('S', 'C', 'R', 'D')";

    /** The condition for a row that is released or past its retention. */
    private static final String ENDED = "(state IN ('R', 'C') OR (state = 'S' AND expires_at <= {now}))";

    /**
     * The condition for a row that a new attempt may take over. Such a row has ended. Or its original and renewed
     * leases have expired, and its call may run again without a check of whether it took effect.
     */
    static final String ABSENT = "({ended} OR (recovery IN ('A', 'K') AND {lease_expired}))";

    /** The SET clause that gives a free row to a new attempt. */
    private static final String TAKEN_OVER = """
            owner = :new_owner, fingerprint = :fingerprint, operation = :operation, key_text = :key, recovery = :recovery,
                <<2:fingerprint_by_name = :second_fingerprint, of_method = :of_method,>>
                lease_until = {present} + :lease, expires_at = {reserved_expiry},
                state = 'P', attempt = attempt + 1, reserved_at = {now},
                handled_at = NULL, result = NULL, failure_note = NULL,
                doubt_at = NULL, doubt_reason = NULL, asked = 0, ask_at = NULL, verdict_note = :note""";

    /** The columns that {@code Row.read} needs, except for the renewed lease. */
    private static final String ROW_COLUMNS = """
            r.id, r.attempt, r.state, r.owner, r.fingerprint, r.recovery, r.result, r.verdict_note,
            <<2:r.fingerprint_by_name|{no_fingerprint}>> AS second_fingerprint,
            r.lease_until - {now} AS lease_left, r.expires_at - {now} AS retention_left""";

    /** The SQL text for the placeholders in these statements. A dialect may replace any of them. */
    public static final Map<String, String> FRAGMENTS = Map.ofEntries(
            Map.entry(
                    "call_columns",
                    "digest, tenant_id, operation, key_text, owner, fingerprint, recovery, <<2:fingerprint_by_name, of_method,>>"),
            Map.entry(
                    "call_values",
                    ":digest, :tenant, :operation, :key, :new_owner, :fingerprint, :recovery, <<2::second_fingerprint, :of_method,>>"),
            Map.entry("this_row", "id = :id"),
            Map.entry("first_attempt", "1"),
            Map.entry("reserved_times", "{now}, {now} + :lease, {reserved_expiry}"),
            Map.entry("claim_times", "{now}, {now}, {now}, {now} + :retention"),
            Map.entry("row_columns", ROW_COLUMNS),
            Map.entry("columns_without_lease", """
                    r.id, r.attempt, r.state, r.owner, r.fingerprint, r.recovery, r.result, r.verdict_note,
                      <<2:r.fingerprint_by_name|{no_fingerprint}>> AS second_fingerprint, r.expires_at - {now} AS retention_left"""),
            Map.entry("no_fingerprint", "NULL"),
            Map.entry("reserved_expiry", "GREATEST({now} + :retention, :min_expiry)"),
            Map.entry(
                    "completed",
                    "state = :state, result = :result, failure_note = :failure, handled_at = {present}, expires_at = {completed_expiry}"),
            Map.entry(
                    "completed_expiry",
                    "LEAST(GREATEST(expires_at, {present} + :retention), {present} + :max_retention)"),
            Map.entry("taken_over", TAKEN_OVER),
            Map.entry("ended", ENDED),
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
