// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLRecoverableException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.transaction.xa.XAException;

import io.idempotent.internal.support.settings.Problem;

/** Classifies the database errors in a failure by their SQL states. */
public final class SqlFailures {
    /**
     * The SQLStates of an outage: a connection failure (but not 08P01, a malformed statement), exhausted resources, a
     * shutdown, or a write to a read-only replica.
     */
    private static final Pattern OUTAGE_STATES = Pattern.compile("08(?!P01).*|53.*|57P.*|25006");

    /** The SQLStates of a rollback, unless a constraint has caused it, and those of a lock timeout. */
    private static final Pattern CONFLICT_STATES = Pattern.compile("40(?!002).*|55P03|HYT00");

    /** The error codes of a lock timeout, a busy lock and a changed row, for which the SQLState can be the general one. */
    private static final Set<Integer> CONFLICT_CODES = Set.of(1205, 3572, 1020);

    /** The SQLStates that blame a statement: for its data, a constraint, its syntax, or an error that a trigger raised. */
    private static final Pattern STATEMENT_STATES = Pattern.compile("(2[1237]|4[245]|P0).*|25P02");

    private SqlFailures() {}

    /** Returns whether the failure is an outage of the database, so that any other statement would have failed, too. */
    public static boolean isOutage(Exception failure) {
        return RedactedSqlError.databaseErrors(failure).stream()
                .anyMatch(error -> error instanceof SQLRecoverableException
                        || OUTAGE_STATES
                                .matcher(String.valueOf(error.getSQLState()))
                                .matches());
    }

    /**
     * Returns whether another transaction has caused the failure: by a deadlock, a conflict with its commit, or a lock
     * that it has held for too long.
     */
    public static boolean isLockConflict(Exception failure) {
        return RedactedSqlError.states(failure).stream().anyMatch(CONFLICT_STATES.asMatchPredicate())
                || RedactedSqlError.databaseErrors(failure).stream()
                        .anyMatch(error ->
                                "HY000".equals(error.getSQLState()) && CONFLICT_CODES.contains(error.getErrorCode()));
    }

    /** Returns whether a step has failed only because an earlier error had aborted its transaction. */
    public static boolean followsEarlierError(Throwable failure) {
        return RedactedSqlError.states(failure).contains("25P02")
                || Problem.causes(failure).anyMatch(cause -> AbortWatch.ABORTED.equals(cause.getMessage()));
    }

    /**
     * Returns whether a driver, a pool or an XA resource has failed without blaming a statement or its data. They report
     * a connection that has just broken in many ways, for example as a closed statement.
     */
    public static boolean mayBeLostConnection(Exception failure) {
        List<String> states = RedactedSqlError.states(failure);
        boolean isOfResource =
                !states.isEmpty() || RedactedSqlError.all(failure).stream().anyMatch(XAException.class::isInstance);
        return isOfResource && states.stream().noneMatch(STATEMENT_STATES.asMatchPredicate());
    }
}
