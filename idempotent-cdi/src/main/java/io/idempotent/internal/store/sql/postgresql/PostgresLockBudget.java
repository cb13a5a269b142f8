// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.postgresql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import io.idempotent.internal.protocol.store.TooManyKeysException;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import org.jspecify.annotations.Nullable;

/**
 * Keeps claims from filling PostgreSQL's lock table, which all applications on a server share. A claim holds an
 * advisory lock until its transaction ends, which takes an entry in that table. The claims of one transaction may take a
 * quarter of the entries, and all claims of one node may take two fifths. Thread-safe.
 */
final class PostgresLockBudget {
    static final Sql LOCK_TABLE = Sql.of(Locks.NONE, """
            SELECT CAST(CURRENT_SETTING('max_locks_per_transaction') AS BIGINT) * CAST(CURRENT_SETTING('max_connections') AS BIGINT),
                   concat_ws('/', inet_server_addr(), inet_server_port())""");

    /**
     * The number of claims that each transaction may always make, even if this node has reached its limit on advisory
     * locks. It keeps calls with a single key working while large batches use up the node's share of PostgreSQL's lock
     * table.
     */
    private static final int UNCOUNTED = 4;

    /**
     * The number of this node's claims whose transactions have not ended, and which therefore hold locks. They are
     * counted per database server, because the databases of several tenants can share one server.
     */
    private static final Map<String, AtomicLong> OPEN_CLAIMS = new ConcurrentHashMap<>();

    private volatile @Nullable LockTable known;

    private record LockTable(long entries, AtomicLong openClaims) {
        long perTransaction() {
            return entries / 4;
        }

        long perNode() {
            return entries * 2 / 5;
        }
    }

    /**
     * Counts claims against the limits on advisory locks until the transaction ends, or throws if they exceed a limit.
     * A negative number subtracts claims that turned out to need no locks.
     */
    void take(Session session, int claims) throws SQLException {
        if (!tryTake(session, claims)) {
            LockTable table = lockTable(session);
            // Forget the size of the lock table, so that a retry reads it again. An operator may have raised it by
            // then.
            known = null;
            Problem full = new Problem(
                    Message.LOCK_TABLE_FULL,
                    "idempotent.datasource",
                    "One transaction may hold " + table.perTransaction() + " and one node " + table.perNode()
                            + " new keys, or PostgreSQL's lock table could overflow. Raise max_locks_per_transaction,"
                            + " run fewer batches at once, or commit in pieces");
            session.warnEveryMinute(full);
            throw new TooManyKeysException(full.text());
        }
    }

    boolean tryTake(Session session, int claims) throws SQLException {
        LockTable table = lockTable(session);
        int before = countTaken(session);
        int total = before + claims;
        int counted = Math.max(total, UNCOUNTED) - Math.max(before, UNCOUNTED);
        if (counted != 0) {
            long limit = counted < 0 ? Long.MAX_VALUE : table.perNode() - counted;
            if (total > table.perTransaction()
                    || table.openClaims().getAndUpdate(open -> open > limit ? open : open + counted) > limit) {
                return false;
            }
            session.afterTransaction(() -> table.openClaims().addAndGet(-counted));
        }
        session.putResource(this, total);
        return true;
    }

    /**
     * Counts the claim of a duplicate call against the limits on advisory locks, if it may hold such locks. A duplicate
     * holds them only at SERIALIZABLE, but reading the isolation level costs a round trip. So for the first few claims
     * of a transaction, which the limits always allow, this method simply assumes that locks are held.
     */
    void takeForDuplicate(Session session) throws SQLException {
        if (countTaken(session) < UNCOUNTED || isSerializable(session)) {
            take(session, 1);
        }
    }

    private int countTaken(Session session) {
        return session.resource(this, Integer.class).orElse(0);
    }

    private boolean isSerializable(Session session) throws SQLException {
        Object key = List.of(this, "isolation");
        if (session.resource(key, Integer.class).isEmpty()) {
            session.putResource(key, session.connection().getTransactionIsolation());
        }
        return session.resource(key, Integer.class).orElseThrow() == Connection.TRANSACTION_SERIALIZABLE;
    }

    private LockTable lockTable(Session session) throws SQLException {
        LockTable table = known;
        if (table == null) {
            table = session.first(
                            LOCK_TABLE,
                            row -> new LockTable(
                                    row.getLong(1),
                                    OPEN_CLAIMS.computeIfAbsent(row.getString(2), any -> new AtomicLong())),
                            Parameters.NONE)
                    .orElseThrow();
            known = table;
        }
        return table;
    }
}
