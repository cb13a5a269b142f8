// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.SQLException;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

import io.idempotent.internal.platform.ServerNames;
import io.idempotent.internal.settings.DatasourceName;
import io.idempotent.internal.settings.LogThrottle;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.Warnings;
import io.idempotent.internal.store.MisconfiguredStoreException;

/**
 * Logs the database errors that make calls fail as unavailable. Each cause is logged at most once a minute, however
 * many calls it affects. Thread-safe.
 */
final class FailureLog {

    /**
     * Matches the messages with which pools report that a transaction cannot enlist another datasource. These errors
     * have no SQLState.
     */
    private static final Pattern NOT_ENLISTED = Pattern.compile("(?i)enlist|non-XA");

    private final LogThrottle throttle;
    private volatile DatasourceName datasource = DatasourceName.DEFAULT;

    FailureLog(LongSupplier ticker) {
        this.throttle = new LogThrottle(ticker);
    }

    void knownAs(DatasourceName name) {
        datasource = name;
    }

    /**
     * Logs a failure, unless its cause was logged within the last minute. Returns the failure in a form whose message
     * quotes no data.
     */
    Exception report(Exception failure) {
        report(failure, "Its own log has the details");
        return RedactedSqlError.redact(failure);
    }

    /**
     * Logs that the caller's transaction got no connection from the pool, and returns the exception to throw. The
     * exception quotes the pool's message, which is safe because that message never contains row data.
     */
    IllegalStateException noConnection(SQLException failure, boolean isTransactionOpen) {
        List<SQLException> errors = RedactedSqlError.databaseErrors(failure);
        String text = "The transaction gets no connection of " + datasource.place() + " ("
                + errors.get(errors.size() - 1).getMessage() + ")";
        boolean isReachable = errors.stream()
                .noneMatch(error -> String.valueOf(error.getSQLState()).matches("08...|57..."));
        if (isReachable && isTransactionOpen && ServerNames.needsXa(failure)) {
            Problem needsXa = new Problem(Message.SECOND_DATASOURCE, datasource.place(), ServerNames.XA_REMEDY);
            log(needsXa);
            return new MisconfiguredStoreException(needsXa);
        }
        if (isReachable
                && RedactedSqlError.all(failure).stream()
                        .anyMatch(cause -> NOT_ENLISTED
                                .matcher(String.valueOf(cause.getMessage()))
                                .find())) {
            return rejection(new Problem(
                    Message.NO_CONNECTION,
                    datasource.place(),
                    text
                            + ". If it writes to another datasource, name that one in idempotent.datasource, or make both XA."
                            + " To name it for one operation, use @IdempotencyDatasource"));
        }
        report(failure, text);
        return new IllegalStateException(text);
    }

    /**
     * Logs the problem for which the library rejects some work, and returns the exception to throw. Each kind of
     * problem is logged at most once a minute.
     */
    IllegalStateException rejection(Problem problem) {
        log(problem.place().equals(datasource.place()) ? problem : datasource.concerning(problem));
        return new IllegalStateException(problem.text());
    }

    /** Logs a problem, unless one of its kind was logged within the last minute. */
    void log(Problem problem) {
        if (throttle.isDue(problem.id())) {
            Warnings.log(problem);
        }
    }

    private void report(Exception failure, String details) {
        List<SQLException> errors = RedactedSqlError.databaseErrors(failure);
        if (errors.isEmpty()) {
            return;
        }
        // Use the first error with an SQLState. Pools wrap the driver's error in an exception without one, and errors
        // from closing or rolling back come later in the list.
        SQLException error = errors.stream()
                .filter(one -> one.getSQLState() != null)
                .findFirst()
                .orElse(errors.get(0));
        String cause =
                error.getClass().getName() + ", SQLState " + error.getSQLState() + ", code " + error.getErrorCode();
        if (throttle.isDue(cause)) {
            Warnings.log(
                    new Problem(
                            Message.DATABASE_FAILED,
                            datasource.place(),
                            "the database failed (" + cause + "). Calls that need it are rejected as unavailable. "
                                    + details + "; this cause is logged at most once a minute."),
                    RedactedSqlError.redact(failure));
        }
    }
}
