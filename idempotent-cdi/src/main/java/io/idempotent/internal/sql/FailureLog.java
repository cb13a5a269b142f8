// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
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

    private static final long NOT_FAILING = Long.MIN_VALUE;

    private final LongSupplier ticker;
    private final AtomicLong failingSince = new AtomicLong(NOT_FAILING);
    private final LogThrottle throttle;
    private final AtomicBoolean isDown = new AtomicBoolean();
    private volatile DatasourceName datasource = DatasourceName.DEFAULT;

    FailureLog(LongSupplier ticker) {
        this.ticker = ticker;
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

    /**
     * Returns the first error with an SQLState. Pools wrap the driver's error in an exception without one, and errors
     * from closing or rolling back come later in the list.
     */
    static Optional<SQLException> mainError(Exception failure) {
        List<SQLException> errors = RedactedSqlError.databaseErrors(failure);
        return errors.stream()
                .filter(one -> one.getSQLState() != null)
                .findFirst()
                .or(() -> errors.stream().findFirst());
    }

    private void report(Exception failure, String details) {
        mainError(failure).ifPresent(error -> report(failure, error, details));
    }

    private void report(Exception failure, SQLException error, String details) {
        String cause =
                error.getClass().getName() + ", SQLState " + error.getSQLState() + ", code " + error.getErrorCode();
        if (isOutage(error)) {
            RedactedSqlError.log(System.Logger.Level.DEBUG, "The database is unavailable", failure);
            // A pool can alternate between broken and new connections, so the throttle applies unless the outage lasts.
            failingSince.compareAndSet(NOT_FAILING, ticker.getAsLong());
            long since = failingSince.get();
            boolean lasts = since != NOT_FAILING && ticker.getAsLong() - since > TimeUnit.SECONDS.toNanos(1);
            if (!isDown.get() && (throttle.isDue(cause) || lasts) && isDown.compareAndSet(false, true)) {
                Warnings.log(new Problem(
                        Message.DATABASE_FAILED,
                        datasource.place(),
                        "the database failed (" + cause + reason(error)
                                + "). Calls that need it are rejected as unavailable until it is back. " + details
                                + "."));
            }
        } else if (throttle.isDue(cause)) {
            Warnings.log(
                    new Problem(
                            Message.DATABASE_FAILED,
                            datasource.place(),
                            "the database failed (" + cause + "). Calls that need it are rejected as unavailable. "
                                    + details + "; this cause is logged at most once a minute."),
                    RedactedSqlError.redact(failure));
        }
    }

    /** A pool that gets no connection reports no SQLState. The others are a broken connection, and a server's shutdown. */
    static boolean isOutage(SQLException error) {
        return error.getSQLState() == null
                || error.getSQLState().matches("08...|57P..")
                || error instanceof SQLNonTransientConnectionException;
    }

    /** Notes that a statement has succeeded, which ends an outage. */
    void responded() {
        if (failingSince.get() != NOT_FAILING) {
            failingSince.set(NOT_FAILING);
        }
        if (isDown.get() && isDown.compareAndSet(true, false)) {
            System.getLogger("io.idempotent")
                    .log(System.Logger.Level.INFO, "The database of " + datasource.place() + " responds again.");
        }
    }

    private static String reason(SQLException error) {
        if (error.getSQLState() == null) {
            return ": the pool has no working connection";
        }
        return RedactedSqlError.redact(error) instanceof RedactedSqlError ? "" : ": " + error.getMessage();
    }
}
