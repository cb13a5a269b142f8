// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.innodb;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.concurrent.ThreadLocalRandom;

import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.ClaimedRow;
import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.StatementDialect.Fault;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;

/**
 * Claims a key on MySQL without ever letting an insert violate the unique index on the digest. At REPEATABLE READ, such
 * a failed insert leaves a lock at the end of the primary key, which blocks the inserts of all new keys. Reading before
 * the insert would avoid that only for committed rows, and would establish the snapshot that the method then sees.
 *
 * <p>So the row is inserted under a unique temporary digest, and an update then gives it the real digest. For a
 * duplicate call it is the update that fails, and the row is deleted.
 *
 * <p>The failed update locks the index gap between the temporary and the real digest. Two rules keep that lock from
 * blocking other calls. The temporary digest sorts just before the real one, so no other key lies in the gap. And a
 * newer temporary digest sorts before an older one, so the row of a later duplicate lies outside the gap, too.
 */
public final class MySqlClaim extends InnoDbClaim {
    private static final int PREFIX_LENGTH = 16;

    static final Sql INSERT = Sql.of(Locks.SEVERAL, """
            INSERT INTO {reservation}
              ({call_columns} state, result, attempt, reserved_at, lease_until, handled_at, expires_at)
            VALUES (CONCAT(CAST(:prefix AS BINARY), UNHEX(HEX(~TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6)))), CAST(:nonce AS BINARY)),
                    :tenant, :operation, :key, :new_owner, :fingerprint, :recovery, <<2::second_fingerprint, :of_method,>>
                    :state, :result, 1, {claim_times})""");

    public static final Sql SET_DIGEST =
            Sql.of(Locks.SEVERAL, "UPDATE {reservation} SET digest = :digest WHERE id = :id");

    public static final Sql DELETE = Sql.of(Locks.SEVERAL, "DELETE FROM {reservation} WHERE id = :id");

    MySqlClaim(Dialect dialect, Session session, Claim claim) {
        super(dialect, session, claim);
    }

    /**
     * Tries the insert only once. The superclass retries in order to outlast short locks. That is not needed on MySQL,
     * where the insert itself waits up to one second for a lock.
     */
    @Override
    protected Insert insert() throws SQLException {
        return insertOnce();
    }

    @Override
    protected boolean insertRow() throws SQLException {
        long sentAt = System.nanoTime();
        ClaimedRow.remember(session, claim, insertUnderTemporaryDigest(SET_DIGEST), sentAt);
        return true;
    }

    /** Inserts the row, gives it the real digest with the given statement, and returns the row's id. */
    long insertUnderTemporaryDigest(Sql setDigest) throws SQLException {
        long id = session.insert(INSERT, parameters(claim)).orElseThrow();
        Parameters row = Parameters.of("id", id)
                .and("digest", digest)
                .and("owner", claim.reservation().owner());
        try {
            if (session.update(setDigest, row) != 1) {
                throw new SQLException("The row of a claim was not found by the id that the driver returned");
            }
        } catch (SQLException failure) {
            Fault fault = dialect.fault(failure);
            if (fault == Fault.DUPLICATE || fault == Fault.LOCKED) {
                session.update(DELETE, row);
            }
            throw failure;
        }
        return id;
    }

    private static Parameters parameters(Claim claim) {
        return ClaimedRow.parameters(claim)
                .and("prefix", precedingPrefix(claim.reservation().digest()))
                .and("nonce", Bytes.of(createNonce()));
    }

    /**
     * Returns a temporary digest of the form that {@link #INSERT} computes, for the given database time in
     * microseconds.
     */
    static Bytes temporaryDigest(Digest digest, long micros) {
        return Bytes.of(ByteBuffer.allocate(2 * PREFIX_LENGTH)
                .put(precedingPrefix(digest).toArray())
                .putLong(~micros)
                .put(createNonce())
                .array());
    }

    private static byte[] createNonce() {
        byte[] nonce = new byte[Long.BYTES];
        ThreadLocalRandom.current().nextBytes(nonce);
        return nonce;
    }

    /**
     * Returns the first half of a digest, read as a number and reduced by one. A claim inserts its row under a
     * temporary digest that begins with these bytes, so that the row sorts just before the real digest in the index.
     */
    private static Bytes precedingPrefix(Digest digest) {
        byte[] prefix = digest.value().toArray(0, PREFIX_LENGTH);
        int index = PREFIX_LENGTH;
        do {
            index--;
            prefix[index]--;
        } while (index > 0 && prefix[index] == -1);
        return Bytes.of(prefix);
    }
}
