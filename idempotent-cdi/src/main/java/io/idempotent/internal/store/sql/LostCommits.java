// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLException;
import java.util.concurrent.Callable;

import io.idempotent.internal.store.sql.DatabaseFeatures.Feature;
import io.idempotent.internal.store.sql.Session.SqlFunction;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Transition;

/**
 * Finds out from the database whether a transaction has committed. This is needed if the driver and the transaction
 * manager can report a failed commit as a success ({@link Feature#LOST_COMMITS}).
 */
public record LostCommits(SqlDatabase database) {
    /** The SQLState "transaction resolution unknown". It counts as an outage, so a batch does not blame an item. */
    private static final String RESOLUTION_UNKNOWN = "08007";

    /** Runs work like {@link SqlDatabase#inNewTransaction}, but never returns the result of a lost commit. */
    public <T> T inConfirmedTransaction(SqlFunction<Session, T> work) throws Exception {
        if (!database.has(Feature.LOST_COMMITS)) {
            return database.inNewTransaction(work);
        }
        Owner marker = Owner.fresh();
        T result = database.inNewTransaction(session -> {
            session.update(SqlStatement.INSERT_MARKER, MarkerRow.of(marker));
            return work.apply(session);
        });
        if (!removes(marker)) {
            throw lostCommitError();
        }
        return result;
    }

    /**
     * Returns whether the database has a row that the query looks for. If it is missing, the query is repeated in a
     * transaction, because a proxy may send other reads to a replica that lags behind.
     */
    boolean finds(SqlFunction<Session, Boolean> query) throws Exception {
        return database.read(query) || database.inNewTransaction(query);
    }

    boolean removes(Owner marker) throws Exception {
        return database.inNewTransaction(session -> session.update(SqlStatement.DELETE_MARKER, MarkerRow.of(marker)))
                == 1;
    }

    /**
     * Returns {@code APPLIED} only if the proof returns true. A proof that throws is retried, because the call has most
     * likely committed, and should not fail only because other threads have taken the pool's connections since then.
     */
    Transition confirm(Callable<Boolean> proof) {
        try {
            boolean isCommitted =
                    database.retrying(any -> !Thread.currentThread().isInterrupted(), proof);
            return isCommitted ? Transition.APPLIED : Transition.unavailable(lostCommitError());
        } catch (Exception failure) {
            return Transition.unavailable(lostCommitError().initCause(database.reported(failure)));
        }
    }

    private static SQLException lostCommitError() {
        return new SQLException("The database does not confirm the commit", RESOLUTION_UNKNOWN);
    }
}
