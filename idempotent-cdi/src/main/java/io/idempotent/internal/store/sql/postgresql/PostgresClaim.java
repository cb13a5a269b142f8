// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.postgresql;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.List;

import io.idempotent.internal.protocol.store.RetentionMargin;
import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.FreshClaim;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.standard.StandardClaim;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.spi.Digest;

/**
 * Claims one key on PostgreSQL. An insert would wait for another transaction's uncommitted row, so the claim first
 * tries to take an advisory lock on the key, which shows without waiting whether another transaction holds it. The
 * advisory lock ends with the transaction, as the claim does.
 */
final class PostgresClaim extends StandardClaim {
    /** The INSERT INTO clause that the statements for a single claim and for a batch share. */
    static final String INSERT_INTO = """
            INSERT INTO {reservation}
              ({call_columns} state, result, attempt, reserved_at, lease_until, handled_at, expires_at)
            """;

    /**
     * Inserts the row of a claim, unless the key is a duplicate or another transaction has its advisory lock.
     * PostgreSQL sets up every function call again at each execution, so the statement reads the clock only once and
     * leaves other arithmetic to Java. A claim has no lease, so its {@code lease_until} is set where no scan for expired
     * leases reads it.
     */
    static final Sql INSERT = Sql.of(
            Locks.SEVERAL,
            INSERT_INTO + """
            SELECT {call_values} :state, CAST(:result AS BYTEA), :first_attempt, t, t + :retention, t, t + :retention
            FROM (SELECT {present} AS t) AS clock
            """ + "WHERE CASE WHEN " + isDuplicate(":digest", "t") + " THEN FALSE ELSE "
                    + tryLockToInsert(":lock")
                    + " END ON CONFLICT (digest) DO NOTHING RETURNING 1");

    private static final PostgresLastValue KEEPING_LAST_VALUE = new PostgresLastValue(INSERT);

    static final Sql LOCK = Sql.of(Locks.NONE, "SELECT " + tryLock(":lock"));

    PostgresClaim(Dialect dialect, Session session, Claim claim) {
        super(dialect, session, claim);
    }

    /**
     * Returns an SQL expression that tries to take the advisory lock of a key, and is true if it got it.
     * Advisory locks are global to a database, so the lock includes the table's OID, which separates equal
     * keys in different schemas and in tables with different prefixes.
     */
    private static String tryLock(String number) {
        return "pg_try_advisory_xact_lock(CAST(" + number
                + " AS BIGINT) # CAST(CAST('{reservation}' AS REGCLASS) AS BIGINT))";
    }

    /** Returns the condition of {@link #tryLock} for a statement that inserts the key's row if it gets the lock. */
    static String tryLockToInsert(String number) {
        return "(" + tryLock(number) + " AND " + PostgresLastValue.NOTE_DRAWING + ")";
    }

    /**
     * Returns an SQL condition that is true if the call is a duplicate: its key has a row that is neither released nor
     * an expired success. A claim skips the advisory lock in that case, because it will insert nothing. At
     * SERIALIZABLE the condition is always false and reads nothing, because the read would conflict with the inserts of
     * other transactions.
     */
    static String isDuplicate(String digest, String now) {
        return "CASE WHEN current_setting('transaction_isolation') = 'serializable' THEN FALSE"
                + " ELSE EXISTS (SELECT 1 FROM {reservation} r WHERE r.digest = " + digest
                + " AND r.state NOT IN ('R', 'C') AND (r.state <> 'S' OR r.expires_at > " + now + ") OFFSET 0) END";
    }

    /**
     * Returns the number of a key's advisory lock, which is the first eight bytes of its digest. Nodes of the previous
     * release use the same number.
     */
    static long lockNumber(Digest digest) {
        return ByteBuffer.wrap(digest.value().toArray()).getLong();
    }

    /**
     * Returns the parameters for the insert of a claim's row, including the number of the key's advisory lock. The
     * retention is extended by the {@link RetentionMargin}, so that a short call need not update the row's expiry.
     */
    static Parameters parameters(Claim claim) {
        return claim.parameters()
                .and("retention", RetentionMargin.addedTo(claim.reservation().retention()))
                .and("lock", lockNumber(claim.reservation().digest()));
    }

    @Override
    protected Insert insert() throws SQLException {
        long sentAt = System.nanoTime();
        // The row of a lock is inserted as retired, so that the next claim can lock it without a savepoint.
        int attempt = claim.isLock() ? Row.FencingToken.MAX_ATTEMPT : 1;
        Parameters values = parameters(claim).and("first_attempt", attempt);
        if (KEEPING_LAST_VALUE.insert(session, inserted -> true, values).isEmpty()) {
            return Insert.SKIPPED;
        }
        FreshClaim.remember(session, List.of(claim), sentAt);
        return Insert.DONE;
    }

    /**
     * Tries to take the key's advisory lock. To replace a released or expired row, a claim needs both this lock and
     * the lock of that row, and must take the advisory lock first. Otherwise two concurrent calls could each get one
     * kind of lock and give up on the other, and neither would run.
     */
    @Override
    protected boolean lockKey() throws SQLException {
        return lockKey(session, digest);
    }

    static boolean lockKey(Session session, Digest digest) throws SQLException {
        return session.first(LOCK, found -> found.getBoolean(1), Parameters.of("lock", lockNumber(digest)))
                .orElseThrow();
    }

    /**
     * Returns whether a call holds the key, given that the key's row is released or expired but locked by another
     * transaction. That transaction cannot be another claim, because this claim has the key's advisory lock. It can be
     * the attempt that reserved the row, which may still commit after its lease has expired. So the key counts as held
     * only if the row is in progress.
     */
    @Override
    protected boolean countsAsHeld(Row row) {
        return row.state() == Row.State.IN_PROGRESS;
    }
}
