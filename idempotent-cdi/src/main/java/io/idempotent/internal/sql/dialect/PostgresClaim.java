// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql.dialect;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.List;

import io.idempotent.internal.sql.Claim;
import io.idempotent.internal.sql.Dialect;
import io.idempotent.internal.sql.FreshClaim;
import io.idempotent.internal.sql.Parameters;
import io.idempotent.internal.sql.RetentionMargin;
import io.idempotent.internal.sql.Row;
import io.idempotent.internal.sql.Session;
import io.idempotent.internal.sql.Sql;
import io.idempotent.internal.sql.Sql.Locks;
import io.idempotent.spi.Digest;

/**
 * Claims one key on PostgreSQL. Advisory locks say whether another transaction is working on the key, for whose uncommitted row the
 * insert would wait. They end with the transaction, as the claim does.
 */
final class PostgresClaim extends StandardClaim {
    /** The beginning of an insert of claims. */
    static final String INSERT_INTO = """
            INSERT INTO {reservation}
              ({call_columns} state, result, attempt, reserved_at, lease_until, handled_at, expires_at)
            """;

    /**
     * PostgreSQL sets up every function call anew at each execution, so this statement
     * reads the clock once, and leaves the rest of the arithmetic to Java.
     */
    static final Sql INSERT = Sql.of(
            Locks.SEVERAL,
            INSERT_INTO + """
            SELECT {call_values} :state, CAST(:result AS BYTEA), 1, t, t, t, t + :retention
            FROM (SELECT {present} AS t) AS clock
            """ + "WHERE CASE WHEN " + isDuplicate(":digest", "t") + " THEN FALSE ELSE " + locks(":lock")
                    + " END ON CONFLICT (digest) DO NOTHING");

    static final Sql LOCK = Sql.of(Locks.NONE, "SELECT " + locks(":lock"));

    PostgresClaim(Dialect dialect, Session session, Claim claim) {
        super(dialect, session, claim);
    }

    /**
     * Whether this transaction now has the advisory locks of a key. Advisory locks are global to a database, so the exclusive one
     * includes the table's OID: the same key in another schema is another key. Nodes of earlier releases lock the bare number
     * exclusively; the shared lock on it excludes them, and no node of this release.
     */
    static String locks(String number) {
        return "CASE WHEN pg_try_advisory_xact_lock(CAST(" + number
                + " AS BIGINT) # CAST(CAST('{reservation}' AS REGCLASS) AS BIGINT))"
                + " THEN pg_try_advisory_xact_lock_shared(" + number + ") ELSE FALSE END";
    }

    /** A duplicate needs no lock. Always false at SERIALIZABLE, where the read would conflict with the inserts of other transactions. */
    static String isDuplicate(String digest, String now) {
        return "CASE WHEN current_setting('transaction_isolation') = 'serializable' THEN FALSE"
                + " ELSE EXISTS (SELECT 1 FROM {reservation} r WHERE r.digest = " + digest
                + " AND r.state NOT IN ('R', 'C') AND (r.state <> 'S' OR r.expires_at > " + now + ") OFFSET 0) END";
    }

    /** The first eight bytes, as in earlier releases. */
    static long lockNumber(Digest digest) {
        return ByteBuffer.wrap(digest.value().toArray()).getLong();
    }

    /** With the {@link RetentionMargin}. */
    static Parameters parameters(Claim claim) {
        return claim.parameters()
                .and("retention", RetentionMargin.addedTo(claim.reservation().retention()))
                .and("lock", lockNumber(claim.reservation().digest()));
    }

    @Override
    Insert insert() throws SQLException {
        long sentAt = System.nanoTime();
        if (session.update(INSERT, parameters(claim)) == 0) {
            return Insert.SKIPPED;
        }
        FreshClaim.remember(session, List.of(claim), sentAt);
        return Insert.DONE;
    }

    /** Before the lock of an absent row: of two callers that had one of the two each, neither would run. */
    @Override
    boolean lockKey() throws SQLException {
        return lockKey(session, digest);
    }

    static boolean lockKey(Session session, Digest digest) throws SQLException {
        return session.first(LOCK, found -> found.getBoolean(1), Parameters.of("lock", lockNumber(digest)))
                .orElseThrow();
    }

    /** No claim has it, since this one has the advisory lock. An owner can still commit after its lease. */
    @Override
    boolean countsAsHeld(Row row) {
        return row.state() == Row.State.IN_PROGRESS;
    }
}
