// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** PostgreSQL 12 and later. */
final class PostgresDialect extends Dialect {
    /**
     * The transaction's time: at every isolation level it is not later than what a statement sees, so a renewal that is
     * too young to be seen was committed after the lease had ended. Not EXTRACT, which computes in slow decimals.
     */
    private static final String NOW = "CAST(FLOOR(date_part('epoch', now()) * 1000) AS BIGINT)";

    private static final String PRESENT = "CAST(FLOOR(date_part('epoch', clock_timestamp()) * 1000) AS BIGINT)";

    /** What a text has where a condition that sets bounds can stand; others end with their conditions. */
    private static final String ROOM_FOR_BOUNDS = "WHERE TRUE";

    /** The setting ends with the transaction: the connection goes back to the application's pool. */
    private static final String ASYNC_COMMIT = " AND set_config('synchronous_commit', 'off', TRUE) IS NOT NULL";

    private static final String RESERVE = """
            INSERT INTO idempotency_reservation
              (digest, tenant_id, operation, key_text, owner, fingerprint, recovery,
               state, attempt, reserved_at, lease_until, expires_at)
            SELECT v.digest, v.tenant_id, v.operation, v.key_text, v.owner, v.fingerprint, v.recovery,
                   'P', 1, {now}, {now} + v.lease, GREATEST({now} + v.retention, v.kept)
            FROM (VALUES (CAST(? AS BYTEA), CAST(? AS VARCHAR), CAST(? AS VARCHAR), CAST(? AS VARCHAR),
                          CAST(? AS BYTEA), CAST(? AS BYTEA), CAST(? AS VARCHAR),
                          CAST(? AS BIGINT), CAST(? AS BIGINT), CAST(? AS BIGINT)))
                 AS v (digest, tenant_id, operation, key_text, owner, fingerprint, recovery, lease, retention, kept)
            WHERE TRUE
            ON CONFLICT ON CONSTRAINT uk_idem DO NOTHING""";

    /**
     * Only reads the reservations, without a lock: a commit point may hold them. A lease row is written only if it still is
     * as it was seen, which FOR UPDATE looks at again. OFFSET, here and where leases are purged, keeps each look a look into
     * the index, row by row: a join may be planned, and kept, as a read of the whole table while that is small.
     */
    private static final String RENEW = """
            WITH live AS MATERIALIZED (
              SELECT w.id, w.owner, w.lease, l.owner AS lease_owner
              FROM UNNEST(CAST(? AS BIGINT[]), CAST(? AS BYTEA[]), CAST(? AS BIGINT[])) AS w (id, owner, lease)
              JOIN LATERAL (SELECT 1 FROM idempotency_reservation r
                            WHERE r.id = w.id AND r.owner = w.owner AND r.{unfinished} OFFSET 0) AS r ON TRUE
              LEFT JOIN LATERAL (SELECT owner FROM idempotency_lease
                                 WHERE reservation_id = w.id OFFSET 0) AS l ON TRUE
              WHERE TRUE),
            held AS MATERIALIZED (
              SELECT l.reservation_id FROM idempotency_lease l
              JOIN live ON live.id = l.reservation_id AND live.lease_owner = l.owner
              FOR UPDATE OF l SKIP LOCKED),
            prolonged AS (
              UPDATE idempotency_lease l SET owner = live.owner, lease_until = {now} + live.lease
              FROM live JOIN held ON held.reservation_id = live.id
              WHERE l.reservation_id = live.id
              RETURNING l.reservation_id),
            begun AS (
              INSERT INTO idempotency_lease (reservation_id, owner, lease_until)
              SELECT id, owner, {now} + lease FROM live WHERE lease_owner IS NULL ORDER BY id
              RETURNING reservation_id)
            SELECT id, owner,
                   id IN (SELECT reservation_id FROM prolonged UNION ALL SELECT reservation_id FROM begun) AS confirmed
            FROM live""";

    /** Of a digest {@code v.digest}: whether this transaction has its advisory lock now. */
    private static final String KEY_LOCK =
            "pg_try_advisory_xact_lock(CAST(CAST('x' || ENCODE(SUBSTRING(v.digest FROM 1 FOR 8), 'hex') AS BIT(64)) AS BIGINT))";

    /**
     * The advisory lock says whether another transaction is at work on the key, for whose uncommitted row the insert would
     * wait. It ends with the transaction, as the claim does.
     */
    private static final String CLAIM = """
            INSERT INTO idempotency_reservation
              (digest, tenant_id, operation, key_text, owner, fingerprint, recovery, state, result,
               attempt, reserved_at, lease_until, handled_at, expires_at)
            SELECT v.digest, v.tenant_id, v.operation, v.key_text, v.owner, v.fingerprint, v.recovery, v.state, v.result,
                   1, {now}, {now}, {now}, {now} + v.retention
            FROM (VALUES (CAST(? AS BYTEA), CAST(? AS VARCHAR), CAST(? AS VARCHAR), CAST(? AS VARCHAR),
                          CAST(? AS BYTEA), CAST(? AS BYTEA), CAST(? AS VARCHAR), CAST(? AS VARCHAR),
                          CAST(? AS BYTEA), CAST(? AS BIGINT)))
                 AS v (digest, tenant_id, operation, key_text, owner, fingerprint, recovery, state, result, retention),
                 LATERAL (SELECT {lock} AS is_free) AS key_lock
            WHERE key_lock.is_free
            ON CONFLICT ON CONSTRAINT uk_idem DO NOTHING""";

    /** A quarter of the table of locks that all sessions share. */
    private static final String MOST_CLAIMS = """
            SELECT CAST(CURRENT_SETTING('max_locks_per_transaction') AS BIGINT)
                   * CAST(CURRENT_SETTING('max_connections') AS BIGINT) / 4""";

    /**
     * Changes one row in a transaction of the business. Not an UPDATE, whose search would count as a read of the index: at
     * SERIALIZABLE calls with different keys would refuse each other. Where the row is gone, a useless one is inserted. It
     * counts for nothing, so that the transaction is rolled back, and would be free. State and retention of a completion come
     * in columns that the row keeps as they are.
     */
    private static final String IN_PLACE = """
            INSERT INTO idempotency_reservation AS r
              (id, digest, state, tenant_id, key_text, attempt, expires_at,
               operation, result, failure_note, lease_until, reserved_at, owner, fingerprint)
            OVERRIDING SYSTEM VALUE
            SELECT %s, 'R', '-', '', 1, 0,
                   v.state, v.result, v.failure_note, v.at_least, v.at_most, v.owner, v.owner
            FROM (VALUES (%s, CAST(? AS BYTEA)))
                 AS v (state, result, failure_note, at_least, at_most, place, owner)
            ON CONFLICT (%s) DO UPDATE
            SET %s
            WHERE r.owner = EXCLUDED.owner AND %s
            RETURNING CASE r.state WHEN 'R' THEN 0 ELSE 1 END""";

    private static final String COMPLETION = "CAST(? AS VARCHAR), CAST(? AS BYTEA), CAST(? AS VARCHAR),"
            + " CAST(? AS BIGINT), CAST(? AS BIGINT), CAST(? AS %s)";

    private static final String COMPLETED = """
            state = EXCLUDED.operation, result = EXCLUDED.result, failure_note = EXCLUDED.failure_note,
                handled_at = {present},
                expires_at = LEAST(GREATEST(r.expires_at, {present} + EXCLUDED.lease_until),
                                   {present} + EXCLUDED.reserved_at)""".replace("{present}", PRESENT);

    private static final String COMPLETE = String.format(
            Locale.ROOT,
            IN_PLACE,
            "v.place, v.owner || v.owner",
            String.format(Locale.ROOT, COMPLETION, "BIGINT"),
            "id",
            COMPLETED,
            "r." + SqlStatement.UNFINISHED);

    private static final String COMPLETE_CLAIM = String.format(
            Locale.ROOT,
            IN_PLACE,
            "0, v.place",
            String.format(Locale.ROOT, COMPLETION, "BYTEA"),
            "digest",
            COMPLETED,
            "TRUE");

    private static final String AMEND = String.format(
            Locale.ROOT,
            IN_PLACE,
            "0, v.place",
            "'', CAST(? AS BYTEA), NULL, 0, 0, CAST(? AS BYTEA)",
            "digest",
            "result = EXCLUDED.result",
            "r.state = 'S'");

    private static final String SERVER_NAME = """
            SELECT concat_ws('/', system_identifier, inet_server_addr(), inet_server_port(),
                             current_database(), current_schema())
            FROM pg_control_system()""";

    @Override
    String name() {
        return "postgresql";
    }

    @Override
    Map<SqlStatement, String> statements() {
        Map<SqlStatement, String> texts = common(NOW, PRESENT);
        texts.put(SqlStatement.RESERVE, RESERVE.replace("{now}", NOW));
        texts.put(
                SqlStatement.RESERVE_ASYNC,
                RESERVE.replace("{now}", NOW).replace(ROOM_FOR_BOUNDS, ROOM_FOR_BOUNDS + ASYNC_COMMIT));
        texts.put(SqlStatement.CLAIM, CLAIM.replace("{now}", NOW).replace("{lock}", KEY_LOCK));
        texts.put(SqlStatement.LOCK_KEY, "SELECT " + KEY_LOCK + " FROM (VALUES (CAST(? AS BYTEA))) AS v (digest)");
        texts.put(SqlStatement.MOST_CLAIMS, MOST_CLAIMS);
        texts.put(SqlStatement.RENEW, RENEW.replace("{now}", NOW).replace("{unfinished}", SqlStatement.UNFINISHED));
        texts.computeIfPresent(
                SqlStatement.ORPHANED_LEASES,
                (step, text) -> text.replace(SqlStatement.UNFINISHED, SqlStatement.UNFINISHED + " OFFSET 0"));
        texts.put(SqlStatement.SERVER_NAME, SERVER_NAME);
        return texts;
    }

    @Override
    Map<SqlStatement, String> statementsOfCallers() {
        Map<SqlStatement, String> texts = statements();
        texts.put(SqlStatement.COMPLETE, COMPLETE);
        texts.put(SqlStatement.COMPLETE_CLAIM, COMPLETE_CLAIM);
        texts.put(SqlStatement.AMEND, AMEND);
        return texts;
    }

    /** Its claims never wait. */
    @Override
    String withoutWaiting(Connection connection) {
        return "";
    }

    @Override
    boolean goesOnAfterErrors() {
        return false;
    }

    /** A pool's handle is closed before the commit, and not every pool unwraps it. An array knows the driver's own connection. */
    @Override
    BooleanSupplier isAborted(Connection connection) throws SQLException {
        try (ResultSet none = connection.createArrayOf("int8", new Long[0]).getResultSet()) {
            Connection own = none.getStatement().getConnection();
            return () -> transactionState(own).equals("FAILED");
        }
    }

    private static String transactionState(Connection own) {
        try {
            return own.getClass().getMethod("getTransactionState").invoke(own).toString();
        } catch (ReflectiveOperationException other) {
            throw new IllegalStateException(
                    own.getClass().getName() + " does not tell the state of its transaction", other);
        }
    }

    /** Both end with the transaction. */
    @Override
    String bound(Connection connection, SqlDatabase.Options options) throws SQLException {
        execute(
                connection,
                "SET LOCAL lock_timeout = " + options.lockWait().toMillis()
                        + "; SET LOCAL idle_in_transaction_session_timeout = "
                        + options.silence().toMillis());
        return "";
    }

    /** Those are settings of the transaction, too, and set before the statement looks for rows. */
    @Override
    Optional<String> bounded(SqlStatement step, String text, SqlDatabase.Options options) {
        String bounds =
                "(SELECT set_config('lock_timeout', '" + options.lockWait().toMillis()
                        + "', TRUE) || set_config('idle_in_transaction_session_timeout', '"
                        + options.silence().toMillis() + "', TRUE)) IS NOT NULL";
        if (text.contains(ROOM_FOR_BOUNDS)) {
            return Optional.of(text.replace(ROOM_FOR_BOUNDS, "WHERE " + bounds));
        }
        return SqlStatement.ALONE.contains(step)
                ? Optional.of(text + " AND " + bounds)
                : super.bounded(step, text, options);
    }

    @Override
    boolean isLocked(SQLException error) {
        return isState(error, "55P03");
    }

    @Override
    boolean isTransient(SQLException error) {
        return isState(error, "40001") || isState(error, "40P01");
    }

    @Override
    boolean isDuplicate(SQLException error) {
        return isState(error, "23505");
    }
}
