// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;

import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.internal.support.types.NotThreadSafe;

/**
 * Removes records whose retention has expired, in small batches that each commit separately. Rows that another
 * transaction has locked are skipped, so no call waits for a purge and many nodes may purge at once.
 *
 * <p>The row of an attempt that never reported its end is also removed, if its lease has expired and the call may run
 * again. If the call must not simply run again, the row stays, however old it is, until the application's reconciler
 * has found out whether the call took effect. Thread-safe.
 */
public final class Purge {
    /**
     * The number of rows per batch. It is small, because the application's commits wait while the database writes a
     * batch's changes to the disk.
     */
    static final int BATCH = 100;

    private static final List<String> STATES = List.of("S", "R", "C", "P");

    private final SqlDatabase database;
    private final int batch;
    private final SqlJobs jobs;

    Purge(SqlDatabase database, int batch) {
        this(database, batch, new SqlJobs(database, Map.of()));
    }

    private Purge(SqlDatabase database, int batch, SqlJobs jobs) {
        this.database = database;
        this.batch = batch;
        this.jobs = jobs;
    }

    /** Returns a copy of this purge with another batch size, so that a test reaches several batches with few rows. */
    public Purge inBatchesOf(int rows) {
        return new Purge(database, rows, jobs);
    }

    /**
     * Returns a copy of this purge that does not delete the row of a periodic job's last run as soon as that row
     * expires. The copy recognises the jobs by the given map of operations, to which more may be added later.
     */
    public Purge sparingJobs(Map<String, Operation> operations) {
        return new Purge(database, batch, new SqlJobs(database, operations));
    }

    /**
     * Removes all expired rows without pausing between batches, and returns their number.
     *
     * @throws Exception if the database failed; the message contains no row data
     */
    public int run() throws Exception {
        Pass pass = begin();
        int removed = 0;
        while (!pass.isOver()) {
            removed += pass.nextBatch();
        }
        return removed;
    }

    /**
     * One pass of the purge over the reservation table and the lease table. It holds no connection between its batches.
     * Not thread-safe.
     */
    interface Pass {
        boolean isOver();

        /** Removes about one batch of rows, and returns how many it removed. */
        int nextBatch() throws Exception;
    }

    Pass begin() {
        return new StateByState();
    }

    /**
     * A pass that deletes the expired records, one record state after the other. It then deletes the expired lease rows
     * whose reservation is gone or not in progress.
     */
    @NotThreadSafe
    private final class StateByState implements Pass {
        private final Deque<String> states = new ArrayDeque<>(STATES);
        private KeysetPage<Long> page = KeysetPage.start();
        private boolean isOver;

        @Override
        public boolean isOver() {
            return isOver;
        }

        @Override
        public int nextBatch() throws Exception {
            return database.inBackground(this::purgeUntilFullPage);
        }

        private int purgeUntilFullPage() throws Exception {
            int removed = 0;
            while (!states.isEmpty()) {
                page = findExpired(states.getFirst(), page);
                removed += deleteUnlocked(jobs.purgeable(page.rows()), Purge::remove);
                if (page.rows().size() == batch) {
                    return removed;
                }
                states.removeFirst();
                page = KeysetPage.start();
            }
            int leases = deleteUnlocked(findOrphanedLeases(), Purge::removeLeases);
            isOver = leases < batch;
            return removed + leases;
        }
    }

    private List<Long> findOrphanedLeases() throws Exception {
        return database.inNewTransaction(session ->
                session.find(AdminStatement.ORPHANED_LEASES, row -> row.getLong(1), Parameters.of("limit", batch)));
    }

    private KeysetPage<Long> findExpired(String state, KeysetPage<Long> after) throws Exception {
        return database.inNewTransaction(session -> after.next(
                session,
                AdminStatement.EXPIRED,
                "expires_at",
                batch,
                row -> row.getLong("id"),
                Parameters.of("state", state)));
    }

    /** Deletes rows in one transaction. */
    @FunctionalInterface
    private interface Removal {
        int of(Session session, List<Long> rows) throws SQLException;
    }

    /**
     * Deletes rows, except those that another transaction has locked, and returns how many it deleted. Not every
     * database can skip a locked row. On a database that cannot, a row that stays locked until the lock timeout is left
     * for the next purge.
     */
    private int deleteUnlocked(List<Long> rows, Removal removal) throws Exception {
        if (rows.isEmpty()) {
            return 0;
        }
        int removed = 0;
        for (List<Long> part : database.dialect().purgeTransactions(rows)) {
            try {
                removed += database.inNewTransaction(session -> removal.of(session, part));
            } catch (Exception failure) {
                if (part.size() > 1 || !database.fault(failure).isLockTimeout()) {
                    throw failure;
                }
            }
        }
        return removed;
    }

    private static int remove(Session session, List<Long> rows) throws SQLException {
        List<Long> unlocked = session.find(SqlStatement.UNLOCKED, row -> row.getLong(1), Parameters.of("ids", rows));
        return unlocked.isEmpty() ? 0 : session.update(AdminStatement.PURGE, Parameters.of("ids", unlocked));
    }

    /**
     * Deletes lease rows whose reservation is gone or not in progress. This runs in another transaction than the
     * deletion of reservations, so that a purge never holds locks in both tables.
     */
    private static int removeLeases(Session session, List<Long> orphans) throws SQLException {
        List<Long> locked =
                session.find(SqlStatement.LOCK_LEASES, row -> row.getLong(1), Parameters.of("ids", orphans));
        return locked.isEmpty() ? 0 : session.update(AdminStatement.PURGE_LEASES, Parameters.of("ids", locked));
    }
}
