// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/**
 * The statements, in the wording that most databases share. A {@link Dialect} may replace any of them, but keeps the
 * order of parameters. <code>{now}</code> is the database's time in milliseconds, not later than what the statement
 * sees; <code>{present}</code> is the same as late as the database can tell it, for stamps; <code>[[…]]</code> is
 * repeated as often as there are values.
 *
 * <p>A row is <code>{absent}</code> where acquire may take it over. A lease that ends at a millisecond is still in force
 * during it: both ends are cut to milliseconds, and an owner must never be overtaken a moment early.
 */
enum SqlStatement {
    /** Until when a key may be used. Tells how many milliseconds are left. */
    TIME_LEFT("""
            SELECT ? - {now} AS time_left"""),

    /**
     * Digest, tenant, operation, key, owner, fingerprint, recovery, lease, retention, until when it is kept at least. Changes
     * nothing, or fails, where there is a row. Not INSERT … SELECT: for that MariaDB locks the counter of the whole table
     * while it waits for one row, so that the first calls of all other keys wait, too.
     */
    RESERVE("""
            INSERT INTO idempotency_reservation
              (digest, tenant_id, operation, key_text, owner, fingerprint, recovery,
               state, attempt, reserved_at, lease_until, expires_at)
            VALUES (?, ?, ?, ?, ?, ?, ?, 'P', 1, {now}, {now} + ?, GREATEST({now} + ?, ?))"""),

    /** The same, and its transaction commits without waiting for the disk. Empty where a transaction cannot choose that. */
    RESERVE_ASYNC(""),

    /**
     * Digest, tenant, operation, key, owner, fingerprint, recovery, state, result, retention. In the caller's transaction; waits
     * for no other one. Changes nothing, or fails, where there is a row or one that has yet to commit.
     */
    CLAIM("""
            INSERT INTO idempotency_reservation
              (digest, tenant_id, operation, key_text, owner, fingerprint, recovery, state, result,
               attempt, reserved_at, lease_until, handled_at, expires_at)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, 1, {now}, {now}, {now}, {now} + ?)"""),

    /** Digest. Takes the lock that a claim's insert needs, and tells whether it was to be had. Empty where the insert needs none. */
    LOCK_KEY(""),

    /** Nothing. Tells how many keys one transaction may claim; empty where that is not bounded. */
    MOST_CLAIMS(""),

    /** Nothing. Finds the setting by which a time-out of one statement undoes a whole transaction; empty where there is none. */
    ENDS_BY_TIME_OUT(""),

    /**
     * Digest. Finds the key's row and fails where another transaction is at work on it, at once. Empty where nothing but a
     * row for the same key refuses a new one.
     */
    ROW_AT_WORK(""),

    /** Digest. */
    READ("""
            SELECT r.id, r.attempt, r.state, r.owner, r.fingerprint, r.recovery, r.result,
                   r.lease_until - {now} AS lease_left, r.expires_at - {now} AS retention_left,
                   l.lease_until - {now} AS renewed_left
            FROM idempotency_reservation r
            LEFT JOIN idempotency_lease l ON l.reservation_id = r.id AND l.owner = r.owner
            WHERE r.digest = ?"""),

    /**
     * Row, owner as read. Waits for a renewal that is under way, so that the statement after it sees that renewal; a
     * lease that goes on is left.
     */
    DROP_ENDED_LEASE("""
            DELETE FROM idempotency_lease WHERE reservation_id = ? AND (owner <> ? OR lease_until < {now})"""),

    /**
     * Row, owner. Gives a lease that has ended to an attempt that has none. A search for a lease then locks that one, and
     * not the gap into which the first leases of other calls go. Empty where a look locks no gap.
     */
    ADD_ENDED_LEASE(""),

    /** Owner, fingerprint, operation, recovery, lease, retention, kept at least; row, owner and attempt as read. */
    TAKE_OVER("""
            UPDATE idempotency_reservation
            SET owner = ?, fingerprint = ?, operation = ?, recovery = ?,
                lease_until = {now} + ?, expires_at = GREATEST({now} + ?, ?),
                state = 'P', attempt = attempt + 1, reserved_at = {now},
                handled_at = NULL, result = NULL, failure_note = NULL,
                doubt_at = NULL, doubt_reason = NULL, asked = 0, ask_at = NULL, verdict_note = NULL
            WHERE id = ? AND owner = ? AND attempt = ? AND {absent}"""),

    /** Row, owner and attempt as read. */
    DISCARD("""
            DELETE FROM idempotency_reservation WHERE id = ? AND owner = ? AND attempt = ? AND {absent}"""),

    /**
     * State, result, failure note, for how long it is kept at least and at most, row, owner. Once for each attempt. A
     * success is kept for no less than was reserved: a token may still be valid. By the row, not by its digest: that entry
     * of an index stays unlocked, so that duplicates, and the neighbours whom InnoDB makes wait with them, go on.
     */
    COMPLETE("""
            UPDATE idempotency_reservation
            SET state = ?, result = ?, failure_note = ?, handled_at = {present},
                expires_at = LEAST(GREATEST(expires_at, {present} + ?), {present} + ?)
            WHERE id = ? AND owner = ? AND {unfinished}"""),

    /** The same, but digest and owner, for the outcome of a claim in the transaction that has claimed. */
    COMPLETE_CLAIM("""
            UPDATE idempotency_reservation
            SET state = ?, result = ?, failure_note = ?, handled_at = {present},
                expires_at = LEAST(GREATEST(expires_at, {present} + ?), {present} + ?)
            WHERE digest = ? AND owner = ?"""),

    /**
     * Result, digest, owner. What was recorded as a success has another result. Not <code>state = 'S'</code>, for the reason
     * that {@link #UNFINISHED} has.
     */
    AMEND("""
            UPDATE idempotency_reservation SET result = ?
            WHERE digest = ? AND owner = ? AND state NOT IN ('P', 'C', 'R', 'D')"""),

    /** Row, owner. */
    RELEASE("""
            UPDATE idempotency_reservation SET state = 'R', {freed}
            WHERE id = ? AND owner = ? AND {unfinished}"""),

    /** Row, owner. Frees what this owner has completed. */
    REVOKE("""
            UPDATE idempotency_reservation SET state = 'R', result = NULL, {freed}
            WHERE id = ? AND owner = ? AND state NOT IN ('P', 'C', 'R', 'D')"""),

    /** Reason, the delay before the reconciler is asked, row, owner. */
    DOUBT("""
            UPDATE idempotency_reservation
            SET state = 'D', doubt_at = {present}, doubt_reason = ?, ask_at = {present} + ?
            WHERE id = ? AND owner = ? AND {unfinished}"""),

    /** Digest, owner. */
    RETRACT("""
            UPDATE idempotency_reservation SET state = 'R', {freed}
            WHERE digest = ? AND owner = ? AND {unfinished}"""),

    /** Row, owner. */
    STATE_OF("""
            SELECT state FROM idempotency_reservation WHERE id = ? AND owner = ?"""),

    /**
     * End of the lease of the last row seen, twice, and its id; how many. Those that may not run again. The longest ended
     * first. A plain read, on purpose without a lock: it passes over rows of living owners.
     */
    LAPSED_ROWS("""
            SELECT r.id, r.attempt, r.owner, r.digest, r.fingerprint, r.recovery, r.tenant_id, r.operation, r.key_text,
                   r.reserved_at, r.lease_until, r.doubt_at, r.doubt_reason, r.asked, {now} AS seen_at
            FROM idempotency_reservation r
            LEFT JOIN idempotency_lease l ON l.reservation_id = r.id AND l.owner = r.owner
            WHERE r.state = 'P' AND r.recovery <> 'A'
              AND r.lease_until < {now} AND (l.lease_until IS NULL OR l.lease_until < {now})
              AND (r.lease_until > ? OR (r.lease_until = ? AND r.id > ?))
            ORDER BY r.lease_until, r.id LIMIT ?"""),

    /** Rows. Those that no transaction is at work on, as that of a business which has yet to commit. */
    UNLOCKED("""
            SELECT id FROM idempotency_reservation WHERE id IN ([[?]]) FOR UPDATE SKIP LOCKED"""),

    /** Row, owner and attempt as read. */
    DOUBT_LAPSED("""
            UPDATE idempotency_reservation
            SET state = 'D', doubt_at = {present}, doubt_reason = 'L', ask_at = {present}
            WHERE id = ? AND owner = ? AND attempt = ? AND recovery = 'D' AND {lapsed}"""),

    /** Nothing. */
    OPERATIONS_IN_DOUBT("""
            SELECT operation, COUNT(*) AS records, MIN(doubt_at) AS oldest
            FROM idempotency_reservation WHERE state = 'D' GROUP BY operation"""),

    /** Operation; time of the last row seen, twice, and its id; how many. The longest due first. */
    DUE_DOUBTS("""
            SELECT id, attempt, owner, digest, fingerprint, tenant_id, operation, key_text,
                   reserved_at, doubt_at, doubt_reason, asked, ask_at, {now} AS seen_at
            FROM idempotency_reservation
            WHERE state = 'D' AND ask_at <= {now} AND operation = ?
              AND (ask_at > ? OR (ask_at = ? AND id > ?))
            ORDER BY ask_at, id LIMIT ?"""),

    /** Turn; row, owner, attempt and number of questions as read. */
    CLAIM_DOUBT("""
            UPDATE idempotency_reservation SET asked = asked + 1, ask_at = {now} + ?
            WHERE id = ? AND owner = ? AND attempt = ? AND {doubted} AND asked = ?"""),

    /**
     * Result, new owner, note; row, owner, attempt and number of questions of the turn. The new owner is a random one: the
     * former one, should it wake, must not take the verdict for its own commit.
     */
    FIND_DONE("""
            UPDATE idempotency_reservation
            SET state = 'S', result = ?, owner = ?, verdict_note = ?,
                handled_at = {present}, expires_at = {present} + (expires_at - reserved_at)
            WHERE id = ? AND owner = ? AND attempt = ? AND {doubted} AND asked = ?"""),

    /** New owner, note; row, owner, attempt and number of questions of the turn. */
    FIND_FREE("""
            UPDATE idempotency_reservation
            SET state = 'R', owner = ?, verdict_note = ?, {freed}
            WHERE id = ? AND owner = ? AND attempt = ? AND {doubted} AND asked = ?"""),

    /** Pause, note; row, owner, attempt and number of questions of the turn. */
    FIND_NOTHING("""
            UPDATE idempotency_reservation SET ask_at = {now} + ?, verdict_note = ?
            WHERE id = ? AND owner = ? AND attempt = ? AND {doubted} AND asked = ?"""),

    /** Row. For people. */
    RECORD("""
            SELECT {record} WHERE r.id = ?"""),

    /** State; how many. For people. The longest in doubt, or at work, first. */
    OLDEST_RECORDS("""
            SELECT {record} WHERE r.state = ? ORDER BY COALESCE(r.doubt_at, r.reserved_at), r.id LIMIT ?"""),

    /** Note; row, owner, attempt and number of questions as read. Only what may run again. */
    FREE("""
            UPDATE idempotency_reservation SET state = 'R', verdict_note = ?, {freed}
            WHERE id = ? AND owner = ? AND attempt = ? AND asked = ? AND recovery = 'A' AND {unfinished}"""),

    /**
     * Arrays of rows, owners and leases. Prolongs the leases of those that are in progress and still belong to who asks,
     * gives the others of them a lease row, and tells id and owner of all of them and whether their lease is confirmed.
     * Skips lease rows that are locked. Only where one statement can do all that; elsewhere the five that follow do
     * it.
     */
    RENEW(""),

    /** Rows. A plain read, on purpose without a lock: a commit point may hold the rows. */
    LEASES("""
            SELECT r.id, r.owner, l.owner AS lease_owner
            FROM idempotency_reservation r
            LEFT JOIN idempotency_lease l ON l.reservation_id = r.id
            WHERE r.{unfinished} AND r.id IN ([[?]])"""),

    /** Rows. */
    LOCK_LEASES("""
            SELECT reservation_id FROM idempotency_lease WHERE reservation_id IN ([[?]]) FOR UPDATE SKIP LOCKED"""),

    /** Lease, rows. */
    PROLONG_LEASES("""
            UPDATE idempotency_lease SET lease_until = {now} + ? WHERE reservation_id IN ([[?]])"""),

    /** Rows. */
    DROP_LEASES("""
            DELETE FROM idempotency_lease WHERE reservation_id IN ([[?]])"""),

    /** Row, owner and lease of each. */
    INSERT_LEASES("""
            INSERT INTO idempotency_lease (reservation_id, owner, lease_until) VALUES [[(?, ?, {now} + ?)]]"""),

    /**
     * State, end of the last row seen, twice, and its id; how many. The oldest first, by the index. A plain read: to lock
     * while reading an index locks gaps on MariaDB, among them the one into which all new rows go.
     */
    EXPIRED("""
            SELECT id, expires_at FROM idempotency_reservation
            WHERE state = ? AND expires_at <= {now} AND expires_at >= ? AND (expires_at > ? OR id > ?)
            ORDER BY expires_at, id LIMIT ?"""),

    /** Rows. Looks again, so that it removes nothing that is at work or in doubt, whatever its rows were chosen by. */
    PURGE("""
            DELETE FROM idempotency_reservation
            WHERE {absent} AND expires_at <= {now} AND id IN ([[?]])"""),

    /** How many. Leases of attempts that are no longer in progress. */
    ORPHANED_LEASES("""
            SELECT reservation_id FROM idempotency_lease
            WHERE lease_until < {now}
              AND NOT EXISTS (SELECT 1 FROM idempotency_reservation r
                              WHERE r.id = idempotency_lease.reservation_id AND r.{unfinished})
            LIMIT ?"""),

    /** Rows. A lease that goes on, as of an attempt that has begun since, is left. */
    PURGE_LEASES("""
            DELETE FROM idempotency_lease WHERE lease_until < {now} AND reservation_id IN ([[?]])"""),

    /** Digest, tenant, series. Fails where there is a row. */
    SEED_SERIES("""
            INSERT INTO idempotency_series (digest, tenant_id, series, last_number) VALUES (?, ?, ?, 0)"""),

    /** How many numbers, digest. */
    ADVANCE_SERIES("""
            UPDATE idempotency_series SET last_number = last_number + ? WHERE digest = ?"""),

    /** Digest. Only ever after ADVANCE_SERIES in its transaction, which holds the row. */
    LAST_NUMBER("""
            SELECT last_number FROM idempotency_series WHERE digest = ?"""),

    /** Digest. */
    SERIES_NAME("""
            SELECT series FROM idempotency_series WHERE digest = ?"""),

    /** Nothing. What the server calls itself and this database; a copy elsewhere has another name. */
    SERVER_NAME(""),

    /** Row. */
    REMOVE("""
            DELETE FROM idempotency_reservation WHERE id = ?"""),

    /** Nothing. Tells what the columns are. */
    RESERVATION_COLUMNS("""
            SELECT * FROM idempotency_reservation WHERE 1 = 0"""),

    /** Nothing. Tells what the columns are. */
    LEASE_COLUMNS("""
            SELECT * FROM idempotency_lease WHERE 1 = 0"""),

    /** Nothing. Tells what the columns are. */
    SERIES_COLUMNS("""
            SELECT * FROM idempotency_series WHERE 1 = 0""");

    /** How long a free key leaves its row: it is as good as none, but people may look, and late repetitions come. */
    static final Duration FREE_FOR = Duration.ofMinutes(10);

    /** Done with, and soon removed. */
    static final String FREED =
            "handled_at = {present}, expires_at = LEAST(expires_at, {present} + " + FREE_FOR.toMillis() + ")";

    /** A row with its later lease. */
    static final String SHOWN = """
            r.id, r.attempt, r.state, r.owner, r.digest, r.fingerprint, r.recovery, r.tenant_id, r.operation, r.key_text,
                   r.reserved_at, r.handled_at, r.expires_at, r.doubt_at, r.doubt_reason, r.asked, r.verdict_note,
                   GREATEST(r.lease_until, COALESCE(l.lease_until, 0)) AS held_until, {now} AS seen_at
            FROM idempotency_reservation r
            LEFT JOIN idempotency_lease l ON l.reservation_id = r.id AND l.owner = r.owner""";

    /** Longer than any retention, and short enough to be added to a time. */
    static final Duration FOR_EVER = Duration.ofDays(1_000_000);

    /**
     * What calls that reserve do. Each takes one lock and can bound its own wait for that, so that nothing is set before it
     * and put back afterwards.
     */
    static final Set<SqlStatement> ALONE =
            EnumSet.of(RESERVE, TAKE_OVER, DISCARD, COMPLETE, AMEND, RELEASE, REVOKE, DOUBT, RETRACT);

    /** In progress, with both leases ended. */
    static final String LAPSED = """
            ({unfinished} AND lease_until < {now}
             AND NOT EXISTS (SELECT 1 FROM idempotency_lease l
                             WHERE l.reservation_id = idempotency_reservation.id
                               AND l.owner = idempotency_reservation.owner AND l.lease_until >= {now}))""";

    /**
     * In progress, whether or not the lease has ended: while no other attempt has the row, its owner is still in time.
     * Not <code>state = 'P'</code>: for that PostgreSQL may search the index on states, through all calls in progress and
     * all old versions of rows that a long transaction keeps, instead of the primary key.
     */
    static final String UNFINISHED = "state NOT IN ('S', 'C', 'R', 'D')";

    /** In doubt, in words that leave that index alone, too. */
    static final String DOUBTED = "state NOT IN ('P', 'S', 'C', 'R')";

    /** Freed, or kept long enough, or in progress with both leases ended and free to run again. */
    static final String ABSENT = """
            (state IN ('R', 'C')
             OR (state = 'S' AND expires_at <= {now})
             OR (recovery = 'A' AND {lapsed}))""";

    final String text;

    SqlStatement(String text) {
        this.text = text;
    }
}
