// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.util.Map;

import io.idempotent.internal.protocol.store.ProvisionalClaim;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.SqlStatement;

/**
 * The statements for reconciliation, the console, the purge and document numbers. They can also use the placeholders of
 * {@link SqlStatement}.
 *
 * <p>A decision that releases a key does not shorten the row's retention, because a late retry must still find its note.
 */
public enum AdminStatement implements Sql {
    /**
     * Returns a page of the attempts whose lease has expired, and whose call may not run again until somebody has found
     * out whether it took effect. The leases that expired first come first. The query takes no lock on purpose: it also
     * reads the rows of running calls, and must not block those calls.
     */
    EXPIRED_LEASES(Locks.NONE, """
            SELECT r.id, r.attempt, r.owner, r.digest, r.fingerprint, r.tenant_id, r.operation, r.key_text,
                   r.reserved_at, r.lease_until, r.doubt_at, r.doubt_reason, r.asked, {now} AS seen_at
            FROM {reservation} r
            LEFT JOIN {lease} l ON l.reservation_id = r.id AND l.owner = r.owner
            WHERE r.state = 'P' AND r.recovery = 'D'
              AND r.lease_until < {now} AND (l.lease_until IS NULL OR l.lease_until < {now})
              AND (r.lease_until > :after_time OR (r.lease_until = :after_time AND r.id > :after_id))
            ORDER BY r.lease_until, r.id {limit}"""),

    OPERATIONS_IN_DOUBT(Locks.NONE, """
            SELECT operation, COUNT(*) AS records, MIN(doubt_at) AS oldest
            FROM {reservation} WHERE state = 'D' GROUP BY operation"""),

    /**
     * Returns a page of one operation's records for which it is time to ask the application's reconciler whether the
     * call took effect. The records that have been due longest come first.
     */
    DUE_FOR_RECONCILIATION(Locks.NONE, """
            SELECT id, attempt, owner, digest, fingerprint, tenant_id, operation, key_text,
                   reserved_at, doubt_at, doubt_reason, asked, ask_at, {now} AS seen_at
            FROM {reservation}
            WHERE state = 'D' AND ask_at <= {now} AND operation IN (:operation)
              AND (ask_at > :after_time OR (ask_at = :after_time AND id > :after_id))
            ORDER BY ask_at, id {limit}"""),

    CLAIM_FOR_RECONCILIATION(Locks.SEVERAL, """
            UPDATE {reservation} SET asked = asked + 1, ask_at = {now} + :delay
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND {in_doubt} AND asked = :asked"""),

    /**
     * Marks a call as succeeded after the reconciler or an operator has found out that it took effect. The row gets a
     * random new owner id. Otherwise the original attempt, if it resumes, would mistake this decision for its own
     * commit.
     */
    RECONCILE_AS_SUCCEEDED(Locks.SEVERAL, """
            UPDATE {reservation}
            SET state = 'S', result = :result, owner = :new_owner,
                handled_at = {present}, expires_at = {present} + (expires_at - reserved_at)
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND {in_doubt} AND asked = :asked"""),

    RECONCILE_AS_RELEASED(Locks.SEVERAL, """
            UPDATE {reservation}
            SET state = 'R', owner = :new_owner,
                handled_at = {present}, expires_at = {present} + (expires_at - reserved_at)
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND {in_doubt} AND asked = :asked"""),

    POSTPONE_RECONCILIATION(Locks.SEVERAL, """
            UPDATE {reservation} SET ask_at = {now} + :delay
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND {in_doubt} AND asked = :asked"""),

    /**
     * Locks a call in doubt for a note, and leaves its schedule alone. It adds a millisecond, because some databases do not
     * count a row whose values stay the same.
     */
    LOCK_IN_DOUBT(Locks.SEVERAL, """
            UPDATE {reservation} SET ask_at = ask_at + 1
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND {in_doubt} AND asked = :asked"""),

    NOTE(Locks.NONE, """
            SELECT verdict_note FROM {reservation} WHERE id = :id"""),

    /** Replaces the note of a row that the same transaction has already changed; see {@link DecisionWriter}. */
    WRITE_NOTE(Locks.SEVERAL, """
            UPDATE {reservation} SET verdict_note = :note WHERE id = :id"""),

    /** Reads one record by its id, for the console. */
    RECORD(Locks.NONE, """
            SELECT {record} WHERE r.id = :id"""),

    /** Lists the records that are in doubt, oldest first. An open console polls this query, so it needs an index. */
    OLDEST_IN_DOUBT(Locks.NONE, """
            SELECT {record} WHERE r.state = 'D' ORDER BY r.doubt_at, r.id {limit}"""),

    /**
     * Releases a completed record at an operator's request, so that the call can run again. The row gets a new owner
     * id, because the attempt that completed it may still be active. With the old id, that attempt could change the
     * result afterwards, or mistake the operator's release for its own.
     */
    RUN_AGAIN(Locks.SEVERAL, """
            UPDATE {reservation}
            SET owner = :new_owner, result = NULL, failure_note = NULL, handled_at = {present}, state = 'R'
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND state = :state"""),

    /**
     * Releases a claim that the database committed before its method had ended, unless that method has recorded its
     * outcome meanwhile. If the method is still running, the new owner id makes it roll back.
     */
    RELEASE_CLAIM(Locks.SEVERAL, """
            UPDATE {reservation}
            SET owner = :new_owner, result = NULL, handled_at = {present}, state = 'R'
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND state = :state AND {as_claimed}"""),

    /** Stores an operator's result in a claim that the database committed before its method had ended. */
    SETTLE_CLAIM(Locks.SEVERAL, """
            UPDATE {reservation} SET owner = :new_owner, result = :result, handled_at = {present}
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND state = :state AND {as_claimed}"""),

    /**
     * Erases the key text, the result and the earlier notes of a record. The row gets a new owner id, so that the attempt
     * that completed it cannot write its result again.
     */
    ERASE(Locks.SEVERAL, """
            UPDATE {reservation} SET key_text = :key, result = :result, owner = :new_owner, verdict_note = :note
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND state = :state"""),

    /**
     * Releases the key of a running attempt at an operator's request. It does so only if the call may simply run again,
     * without a check of whether it took effect.
     */
    RELEASE_BY_OPERATOR(Locks.SEVERAL, """
            UPDATE {reservation} SET state = 'R', handled_at = {present}
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND asked = :asked AND recovery IN ('A', 'K') AND {unfinished}"""),

    /**
     * Returns a page of the expired rows in one state, oldest first, in the order of the index. It takes no lock,
     * because a locking read of an index can lock gaps, including the gap into which all new rows are inserted.
     */
    EXPIRED(Locks.NONE, """
            SELECT id, expires_at FROM {reservation}
            WHERE state = :state AND expires_at <= {now} AND expires_at >= :after_time AND (expires_at > :after_time OR id > :after_id)
            ORDER BY expires_at, id {limit}"""),

    EXPIRIES(Locks.NONE, """
            SELECT id, operation, {now} - expires_at AS expired_for FROM {reservation} WHERE id IN (:ids)"""),

    /**
     * Deletes the given rows. The statement checks again that they have expired. So however the ids were chosen, it
     * never removes a call that is running, or one that is in doubt (nobody knows whether it took effect).
     */
    PURGE(Locks.SEVERAL, """
            DELETE FROM {reservation}
            WHERE {absent} AND expires_at <= {now} AND id IN (:ids)"""),

    /** Finds the expired lease rows whose reservation is gone or is not in progress. */
    ORPHANED_LEASES(Locks.NONE, """
            SELECT reservation_id FROM {lease}
            WHERE lease_until < {now}
              AND NOT EXISTS (SELECT 1 FROM {reservation} r
                              WHERE r.id = {lease}.reservation_id AND r.{unfinished})
            {limit}"""),

    /**
     * Deletes the given lease rows if they are still expired. A valid lease stays, for example that of an attempt which
     * has begun since the ids were read.
     */
    PURGE_LEASES(Locks.SEVERAL, """
            DELETE FROM {lease} WHERE lease_until < {now} AND reservation_id IN (:ids)"""),

    /**
     * Inserts the counter row for a new series of document numbers, starting at zero. It fails if the series already
     * has a row.
     */
    SEED_SERIES(Locks.SEVERAL, """
            INSERT INTO {series} (digest, tenant_id, series, last_number) VALUES (:digest, :tenant, :series, 0)"""),

    ADVANCE_SERIES(Locks.SEVERAL, """
            UPDATE {series} SET last_number = last_number + :count WHERE digest = :digest"""),

    SET_SERIES(Locks.SEVERAL, """
            UPDATE {series} SET last_number = :count WHERE digest = :digest"""),

    /**
     * Reads the current value of the counter for a series of document numbers. To draw numbers, run this query only
     * after {@link #ADVANCE_SERIES} in the same transaction, which then holds the row's lock.
     */
    LAST_NUMBER(Locks.NONE, """
            SELECT last_number FROM {series} WHERE digest = :digest"""),

    SERIES_NAME(Locks.NONE, """
            SELECT series FROM {series} WHERE digest = :digest"""),

    REMOVE(Locks.SEVERAL, """
            DELETE FROM {reservation} WHERE id = :id"""),

    LAST_ID(Locks.NONE, """
            SELECT MAX(id) FROM {reservation}"""),

    /** Lists the operations that have a record which still blocks duplicates, within a range of row ids. */
    OPERATIONS_OF_IDS(Locks.NONE, """
            SELECT operation, <<2:MAX(of_method)|0>> AS is_of_method FROM {reservation}
            WHERE id > :after_id AND id <= :id AND NOT {absent} GROUP BY operation""");

    /**
     * The columns and FROM clause that {@link RecordRow#read} needs. {@code held_until} is the later of the original
     * and the renewed lease.
     */
    private static final String RECORD_COLUMNS = """
            r.id, r.attempt, r.state, r.owner, r.digest, r.fingerprint, r.recovery, r.tenant_id, r.operation, r.key_text,
                   r.reserved_at, r.handled_at, r.expires_at, r.doubt_at, r.doubt_reason, r.asked, r.verdict_note,
                   r.failure_note, {outcome_kind} AS outcome_kind, {result_length} AS result_length,
                   {held_until} AS held_until, {now} AS seen_at
            FROM {reservation} r
            LEFT JOIN {lease} l ON l.reservation_id = r.id AND l.owner = r.owner""";

    /**
     * The condition for a row in state D (in doubt), whose call may or may not have taken effect. It excludes the other
     * states instead of testing for D, so that the query planner does not choose the index on the state.
     */
    private static final String IN_DOUBT = "state NOT IN ('P', 'S', 'C', 'R')";

    /**
     * The condition for a row that may still be as a claim inserted it, with a {@link ProvisionalClaim} as its outcome.
     * The times are compared first, so that the results of most rows are not read.
     */
    private static final String AS_CLAIMED =
            "handled_at = reserved_at AND {result_length} = " + ProvisionalClaim.LENGTH;

    /** The SQL text for the placeholders in these statements. A dialect may replace any of them. */
    public static final Map<String, String> FRAGMENTS = Map.of(
            "record",
            RECORD_COLUMNS,
            "in_doubt",
            IN_DOUBT,
            "outcome_kind",
            "SUBSTRING(r.result, 2, 1)",
            "lacks_outcome_kind",
            "{outcome_kind} <> :outcome_kind",
            "has_gone_kind",
            "{outcome_kind} = :gone_kind",
            "has_failure_kind",
            "{outcome_kind} = :failure_kind",
            "result_length",
            "OCTET_LENGTH(result)",
            "key_length",
            "OCTET_LENGTH(key_text)",
            "as_claimed",
            AS_CLAIMED,
            "held_until",
            "GREATEST(r.lease_until, COALESCE(l.lease_until, 0))");

    private final Locks locks;
    private final String template;

    AdminStatement(Locks locks, String template) {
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
