// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Callable;

import io.idempotent.internal.sql.Session.SqlFunction;

/** Runs work in a transaction that is always rolled back. */
public final class DryRun {
    private DryRun() {}

    /** Its own class, so that no rollback by the database is mistaken for it. */
    private static final class Finished extends SQLException {}

    /** Runs work in a transaction of the library, and rolls that back. */
    public static <T> T rolledBack(SqlDatabase database, SqlFunction<Session, T> work) throws Exception {
        Deque<T> results = new ArrayDeque<>();
        try {
            return database.inNewTransaction(session -> finish(results, work.apply(session)));
        } catch (Finished expected) {
            return results.getLast();
        }
    }

    /** The same for work that takes its connections itself. */
    public static <T> T rolledBack(SqlDatabase database, Callable<T> work) throws Exception {
        Deque<T> results = new ArrayDeque<>();
        try {
            return database.apart(() -> finish(results, work.call()));
        } catch (Finished expected) {
            return results.getLast();
        }
    }

    private static <T> T finish(Deque<T> results, T result) throws Finished {
        results.add(result);
        throw new Finished();
    }
}
