// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.portable;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

import io.idempotent.internal.store.sql.admin.AdminStatement;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.SqlStatement;

/**
 * Rewrites the shared statements for {@link PortableDialect}, without GREATEST, LEAST and SKIP LOCKED. The time is the
 * parameter <code>:now</code>, which is read just before the statement. Numbers are cast, because some databases cannot
 * infer the type of a parameter in arithmetic or in a CASE.
 */
final class PortableStatements {
    /** The expiry of a new reservation: the later of now plus the retention, and <code>:min_expiry</code>. */
    private static final String RESERVED_EXPIRY = """
            CASE WHEN {now} + CAST(:retention AS {bigint}) > CAST(:min_expiry AS {bigint})
                 THEN {now} + CAST(:retention AS {bigint}) ELSE CAST(:min_expiry AS {bigint}) END""";

    private static final String COMPLETED_EXPIRY = """
            CASE WHEN expires_at < {now} + CAST(:retention AS {bigint}) THEN {now} + CAST(:retention AS {bigint})
                 WHEN expires_at > {now} + CAST(:max_retention AS {bigint}) THEN {now} + CAST(:max_retention AS {bigint})
                 ELSE expires_at END""";

    private static final String RELEASED = """
            handled_at = {now},
            expires_at = CASE WHEN expires_at > {now} + {released_retention}
                              THEN {now} + {released_retention} ELSE expires_at END""";

    private PortableStatements() {}

    static Map<String, String> expressions(Vendor.Syntax syntax) {
        Map<String, String> all = new HashMap<>();
        all.put("now", "CAST(:now AS {bigint})");
        all.put("present", "{now}");
        all.put("limit", "OFFSET 0 ROWS FETCH NEXT :limit ROWS ONLY {without_locks}");
        all.put("released", RELEASED);
        all.put("released_retention", Long.toString(SqlStatement.RELEASED_RETENTION.toMillis()));
        all.put("reserved_expiry", RESERVED_EXPIRY);
        all.put("completed_expiry", COMPLETED_EXPIRY);
        all.put("no_fingerprint", "NULLIF(r.fingerprint, r.fingerprint)");
        all.put("held_until", "CASE WHEN l.lease_until > r.lease_until THEN l.lease_until ELSE r.lease_until END");
        all.put("clock", syntax.clock());
        all.put("one_row", syntax.oneRow());
        all.put("bigint", syntax.bigint());
        all.put("outcome_kind", syntax.outcomeKind());
        all.put("lacks_outcome_kind", syntax.lacksOutcomeKind());
        all.put("has_gone_kind", String.format(Locale.ROOT, syntax.hasKind(), ":gone_kind"));
        all.put("has_failure_kind", String.format(Locale.ROOT, syntax.hasKind(), ":failure_kind"));
        all.put("result_length", syntax.lengthFunction() + "(result)");
        all.put("key_length", syntax.lengthFunction() + "(key_text)");
        all.put("without_locks", syntax.withoutLocks());
        return all;
    }

    /**
     * The shared statements that have a different text in this dialect. Queries that end with
     * <code>{without_locks}</code> or <code>{limit}</code> may see uncommitted rows. That is safe, because they only
     * choose rows for statements that check their conditions again, or count and list rows for operators.
     */
    static final Map<Sql, String> TEMPLATES = Map.ofEntries(
            Map.entry(SqlStatement.TIME_LEFT, "SELECT CAST(:usable_until AS {bigint}) - {now} AS time_left {one_row}"),
            Map.entry(AdminStatement.ORPHANED_LEASES, """
                    SELECT l.reservation_id FROM {lease} l
                     WHERE l.lease_until < {now}
                       AND NOT EXISTS (SELECT 1 FROM {reservation} r WHERE r.id = l.reservation_id AND r.{unfinished})
                     ORDER BY l.reservation_id {limit}"""),
            // Unlike the versions in SqlStatement, the next two queries neither lock rows nor skip locked ones. The
            // update or delete that is sent after them waits for a locked row instead, up to the lock timeout.
            Map.entry(SqlStatement.LOCK_AS_READ, "SELECT id FROM {reservation} WHERE {this_row} AND owner = :owner"),
            Map.entry(SqlStatement.UNLOCKED, "SELECT id FROM {reservation} WHERE id IN (:ids) {without_locks}"),
            Map.entry(
                    SqlStatement.LOCK_LEASES,
                    "SELECT reservation_id FROM {lease} WHERE reservation_id IN (:ids) {without_locks}"),
            withoutLocks(SqlStatement.LEASES),
            withoutLocks(AdminStatement.LAST_ID),
            withoutLocks(AdminStatement.OPERATIONS_IN_DOUBT),
            withoutLocks(AdminStatement.OPERATIONS_OF_IDS));

    private static Map.Entry<Sql, String> withoutLocks(Sql query) {
        return Map.entry(query, query.template() + " {without_locks}");
    }
}
