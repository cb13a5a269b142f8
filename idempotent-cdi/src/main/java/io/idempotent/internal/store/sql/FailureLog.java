// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

import io.idempotent.internal.protocol.store.MisconfiguredStoreException;
import io.idempotent.internal.server.ServerNames;
import io.idempotent.internal.support.settings.DatasourceName;
import io.idempotent.internal.support.settings.LogThrottle;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;
import org.jspecify.annotations.Nullable;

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

    /** The error with which the current series of failures was logged, until a statement succeeds. */
    private final AtomicReference<@Nullable SQLException> loggedError = new AtomicReference<>();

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
        report(failure, "The logs of the database and the pool have the details");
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
        boolean isReachable = errors.stream().noneMatch(FailureLog::isOutage);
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
                            + " To name it for one operation, use @IdempotencyDatasource"
                            + Problem.HIDES_RECORDS));
        }
        report(failure, text);
        return new IllegalStateException(text);
    }

    /**
     * Logs the problem for which the library rejects some work, and returns the exception to throw. Each kind of
     * problem is logged at most once a minute.
     */
    private IllegalStateException rejection(Problem problem) {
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
        if (mayBeOutage(error)) {
            RedactedSqlError.log(System.Logger.Level.DEBUG, "A call to the database failed", failure);
            // A pool can alternate between broken and new connections, so the throttle applies unless the outage lasts.
            boolean isLastingOutage = isOutage(error) && hasFailedForASecond();
            boolean isDue = loggedError.get() == null && (throttle.isDue(cause) || isLastingOutage);
            if (isDue && loggedError.compareAndSet(null, error)) {
                Warnings.log(new Problem(
                        Message.DATABASE_FAILED, datasource.place(), describe(error, cause) + details + "."));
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

    private boolean hasFailedForASecond() {
        failingSince.compareAndSet(NOT_FAILING, ticker.getAsLong());
        long since = failingSince.get();
        return since != NOT_FAILING && ticker.getAsLong() - since > TimeUnit.SECONDS.toNanos(1);
    }

    /** Returns whether the driver reports a failed connection, or the server's shutdown. */
    private static boolean isOutage(SQLException error) {
        return String.valueOf(error.getSQLState()).matches("08...|57P..")
                || error instanceof SQLNonTransientConnectionException;
    }

    /** Some pools report an outage without an SQLState. But so does a full pool, and some drivers after a timeout. */
    static boolean mayBeOutage(SQLException error) {
        return isOutage(error) || error.getSQLState() == null;
    }

    /** Notes that a statement has succeeded, which ends an outage. */
    void responded() {
        if (failingSince.get() != NOT_FAILING) {
            failingSince.set(NOT_FAILING);
        }
        SQLException ended = loggedError.get();
        if (ended != null && loggedError.compareAndSet(ended, null)) {
            String text = isOutage(ended)
                    ? "The database of " + datasource.place() + " responds again."
                    : "Calls to the database of " + datasource.place() + " succeed again.";
            System.getLogger("io.idempotent").log(System.Logger.Level.INFO, text);
        }
    }

    private static String describe(SQLException error, String cause) {
        if (!isOutage(error)) {
            return "a call to the database failed (" + cause + "), and the error does not say why. The pool may be"
                    + " exhausted or unable to connect, or a statement may have met a lock or timed out. The affected"
                    + " calls are rejected as unavailable. ";
        }
        boolean mayQuoteData = RedactedSqlError.redact(error) instanceof RedactedSqlError;
        return "the database failed (" + cause + (mayQuoteData ? "" : ": " + error.getMessage())
                + "). Calls that need it are rejected as unavailable until it is back. ";
    }
}
