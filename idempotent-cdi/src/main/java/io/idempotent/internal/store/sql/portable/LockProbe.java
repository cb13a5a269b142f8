// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.portable;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.StatementDialect.Fault;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Owner;

/**
 * Finds out whether a statement timed out because its key is locked, or because the table is locked or the database is
 * slow. Without this probe a stalled disk would look like another call in progress. A periodic job would then skip its
 * run, although no other node is running it.
 *
 * <p>The probe first writes a row with a random key, which shows that the database works. It then writes with the key
 * in question, which counts as locked only if that write times out. The probe leaves no row behind.
 */
final class LockProbe {
    /**
     * Inserts a test row, to see whether a write with its digest has to wait. The row is released and expired, so it
     * never counts as the record of a call.
     */
    private static final Sql INSERT = Sql.of(Locks.SEVERAL, """
            INSERT INTO {reservation}
              (digest, owner, fingerprint, tenant_id, operation, key_text, recovery, state, attempt, reserved_at, lease_until, expires_at)
            VALUES (:digest, :owner, :fingerprint, '-', 'lock probe', 'probe', 'A', 'R', 1, 0, 0, 0)""");

    private static final Sql DELETE = Sql.of(Locks.SEVERAL, """
            DELETE FROM {reservation} WHERE digest = :digest AND owner = :owner""");

    /**
     * Updates the key's row without changing it, in order to wait for its lock. An insert alone does not wait for a
     * transaction that has only updated the row.
     */
    private static final Sql TOUCH = Sql.of(Locks.SEVERAL, """
            UPDATE {reservation} SET asked = asked WHERE digest = :digest""");

    static final List<Sql> STATEMENTS = List.of(INSERT, DELETE, TOUCH);

    private LockProbe() {}

    /**
     * Returns whether a write with this key runs into a lock timeout. Throws if a write with a random other key fails.
     */
    static boolean isLocked(Dialect dialect, Session session, Digest digest) throws SQLException {
        byte[] other = new byte[Digest.LENGTH];
        ThreadLocalRandom.current().nextBytes(other);
        write(dialect, session, new Digest(Bytes.of(other)));
        try {
            write(dialect, session, digest);
            return false;
        } catch (SQLException failure) {
            if (dialect.fault(failure).isLockTimeout()) {
                return true;
            }
            throw failure;
        }
    }

    private static void write(Dialect dialect, Session session, Digest digest) throws SQLException {
        Parameters row = Parameters.of("digest", digest).and("owner", Owner.fresh());
        try {
            session.update(INSERT, row.and("fingerprint", Fingerprint.NONE));
        } catch (SQLException failure) {
            if (dialect.fault(failure) != Fault.DUPLICATE) {
                throw failure;
            }
            session.update(TOUCH, row);
            return;
        }
        session.update(DELETE, row);
    }
}
