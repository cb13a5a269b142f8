// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql.admin;

import java.util.Map;

import io.idempotent.internal.sql.Sql;
import io.idempotent.internal.sql.SqlStatement;

/** The statements of reconciliation, the console, the purge and document numbers. They use the placeholders of {@link SqlStatement}, too. */
public enum AdminStatement implements Sql {
    /**
     * Those that may not run again. The longest expired first. A plain read, on purpose without a lock: it passes over rows of
     * running calls.
     */
    EXPIRED_LEASES(Locks.NONE, """
            SELECT r.id, r.attempt, r.owner, r.digest, r.fingerprint, r.recovery, r.tenant_id, r.operation, r.key_text,
                   r.reserved_at, r.lease_until, r.doubt_at, r.doubt_reason, r.asked, {now} AS seen_at
            FROM {reservation} r
            LEFT JOIN {lease} l ON l.reservation_id = r.id AND l.owner = r.owner
            WHERE r.state = 'P' AND r.recovery <> 'A'
              AND r.lease_until < {now} AND (l.lease_until IS NULL OR l.lease_until < {now})
              AND (r.lease_until > :after_time OR (r.lease_until = :after_time AND r.id > :after_id))
            ORDER BY r.lease_until, r.id {limit}"""),

    OPERATIONS_IN_DOUBT(Locks.NONE, """
            SELECT operation, COUNT(*) AS records, MIN(doubt_at) AS oldest
            FROM {reservation} WHERE state = 'D' GROUP BY operation"""),

    /** The longest due first. */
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

    /** The new owner is a random one: the former one, if it resumes, must not take the verdict for its own commit. */
    RECONCILE_AS_SUCCEEDED(Locks.SEVERAL, """
            UPDATE {reservation}
            SET state = 'S', result = :result, owner = :new_owner, verdict_note = :note,
                handled_at = {present}, expires_at = {present} + (expires_at - reserved_at)
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND {in_doubt} AND asked = :asked"""),

    RECONCILE_AS_RELEASED(Locks.SEVERAL, """
            UPDATE {reservation}
            SET state = 'R', owner = :new_owner, verdict_note = :note, {released}
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND {in_doubt} AND asked = :asked"""),

    POSTPONE_RECONCILIATION(Locks.SEVERAL, """
            UPDATE {reservation} SET ask_at = {now} + :delay, verdict_note = :note
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND {in_doubt} AND asked = :asked"""),

    /** For the console. */
    RECORD(Locks.NONE, """
            SELECT {record} WHERE r.id = :id"""),

    /** For the console. The longest in doubt, or running, first. */
    OLDEST_RECORDS(Locks.NONE, """
            SELECT {record} WHERE r.state = :state ORDER BY COALESCE(r.doubt_at, r.reserved_at), r.id {limit}"""),

    /** For the console. The newest first. */
    FAILED_RECORDS(Locks.NONE, """
            SELECT {record}
            WHERE r.state = 'S' AND r.failure_note IS NOT NULL AND r.expires_at > {now} AND {lacks_outcome_kind}
            ORDER BY r.handled_at DESC, r.id DESC {limit}"""),

    /** The former owner must neither amend the row afterwards, nor take it for one that it released. */
    RUN_AGAIN(Locks.SEVERAL, """
            UPDATE {reservation}
            SET owner = :new_owner, verdict_note = :note, result = NULL, failure_note = NULL, {released}, state = 'R'
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND state = :state"""),

    /** The former owner must not write its result again. */
    ERASE(Locks.SEVERAL, """
            UPDATE {reservation} SET key_text = :key, result = :result, owner = :new_owner, verdict_note = :note
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND state = :state"""),

    /** Only what may run again. */
    RELEASE_BY_OPERATOR(Locks.SEVERAL, """
            UPDATE {reservation} SET state = 'R', verdict_note = :note, {released}
            WHERE id = :id AND owner = :owner AND attempt = :attempt AND asked = :asked AND recovery = 'A' AND {unfinished}"""),

    /**
     * The oldest first, by the index. A plain read: to lock while reading an index can lock gaps, among them the one into which all
     * new rows go.
     */
    EXPIRED(Locks.NONE, """
            SELECT id, expires_at FROM {reservation}
            WHERE state = :state AND expires_at <= {now} AND expires_at >= :after_time AND (expires_at > :after_time OR id > :after_id)
            ORDER BY expires_at, id {limit}"""),

    EXPIRIES(Locks.NONE, """
            SELECT id, operation, {now} - expires_at AS expired_for FROM {reservation} WHERE id IN (:ids)"""),

    /** Looks again, so that it removes nothing that is running or in doubt, whatever its rows were chosen by. */
    PURGE(Locks.SEVERAL, """
            DELETE FROM {reservation}
            WHERE {absent} AND expires_at <= {now} AND id IN (:ids)"""),

    /** Leases of attempts that are no longer in progress. */
    ORPHANED_LEASES(Locks.NONE, """
            SELECT reservation_id FROM {lease}
            WHERE lease_until < {now}
              AND NOT EXISTS (SELECT 1 FROM {reservation} r
                              WHERE r.id = {lease}.reservation_id AND r.{unfinished})
            {limit}"""),

    /** A lease that goes on, as of an attempt that has begun since, is left. */
    PURGE_LEASES(Locks.SEVERAL, """
            DELETE FROM {lease} WHERE lease_until < {now} AND reservation_id IN (:ids)"""),

    /** Fails if there is a row. */
    SEED_SERIES(Locks.SEVERAL, """
            INSERT INTO {series} (digest, tenant_id, series, last_number) VALUES (:digest, :tenant, :series, 0)"""),

    ADVANCE_SERIES(Locks.SEVERAL, """
            UPDATE {series} SET last_number = last_number + :count WHERE digest = :digest"""),

    SET_SERIES(Locks.SEVERAL, """
            UPDATE {series} SET last_number = :count WHERE digest = :digest"""),

    /** For a document number, only after ADVANCE_SERIES in its transaction, which holds the row. */
    LAST_NUMBER(Locks.NONE, """
            SELECT last_number FROM {series} WHERE digest = :digest"""),

    SERIES_NAME(Locks.NONE, """
            SELECT series FROM {series} WHERE digest = :digest"""),

    REMOVE(Locks.SEVERAL, """
            DELETE FROM {reservation} WHERE id = :id"""),

    LAST_ID(Locks.NONE, """
            SELECT MAX(id) FROM {reservation}"""),

    /** The operations of those rows that block duplicates. */
    OPERATIONS_OF_IDS(Locks.NONE, """
            SELECT operation, <<2:MAX(of_method)|0>> AS is_of_method FROM {reservation}
            WHERE id > :after_id AND id <= :id AND NOT {absent} GROUP BY operation""");

    /** A row with its later lease. */
    private static final String RECORD_COLUMNS = """
            r.id, r.attempt, r.state, r.owner, r.digest, r.fingerprint, r.recovery, r.tenant_id, r.operation, r.key_text,
                   r.reserved_at, r.handled_at, r.expires_at, r.doubt_at, r.doubt_reason, r.asked, r.verdict_note,
                   r.failure_note, {outcome_kind} AS outcome_kind,
                   {held_until} AS held_until, {now} AS seen_at
            FROM {reservation} r
            LEFT JOIN {lease} l ON l.reservation_id = r.id AND l.owner = r.owner""";

    /** Matches state D without using the state index. */
    private static final String IN_DOUBT = "state NOT IN ('P', 'S', 'C', 'R')";

    /** The placeholders of these statements. A dialect may replace any of them. */
    public static final Map<String, String> FRAGMENTS = Map.of(
            "record",
            RECORD_COLUMNS,
            "in_doubt",
            IN_DOUBT,
            "outcome_kind",
            "SUBSTRING(r.result, 2, 1)",
            "lacks_outcome_kind",
            "{outcome_kind} <> :outcome_kind",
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
