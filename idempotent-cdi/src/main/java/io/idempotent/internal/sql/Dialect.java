// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** What differs between databases. Immutable. */
abstract class Dialect {
    private static final Pattern DIGEST_KEY = Pattern.compile("\\buk_idem(_index_\\w+)?\\b", Pattern.CASE_INSENSITIVE);

    /** What a database error means to us. */
    enum Fault {
        /** The digest exists already. */
        DUPLICATE,
        /** Some other unique value exists already. */
        OTHER_DUPLICATE,
        /** Another transaction held a row for longer than we wait. */
        LOCKED,
        /** The database asks to try again in a new transaction. */
        TRANSIENT,
        /** Anything else. Never to be read as one of the others. */
        OTHER
    }

    /**
     * The dialect of a database.
     *
     * @param product what {@link java.sql.DatabaseMetaData#getDatabaseProductName()} says
     * @return the dialect, if the database is known
     */
    static Optional<Dialect> of(String product) {
        String name = product.toLowerCase(Locale.ROOT);
        if (name.contains("h2")) {
            return Optional.of(new H2Dialect());
        }
        if (name.contains("postgresql")) {
            return Optional.of(new PostgresDialect());
        }
        if (name.contains("mariadb")) {
            return Optional.of(MariaDbDialect.ofMariaDb());
        }
        return name.contains("mysql") ? Optional.of(MariaDbDialect.ofMySql()) : Optional.empty();
    }

    /** The folder of the resources. */
    abstract String name();

    /** The text of each step in the database's words; empty where it has none and takes several other steps instead. */
    abstract Map<SqlStatement, String> statements();

    /** The same for transactions of callers, which wait for nothing that calls with other keys do. */
    Map<SqlStatement, String> statementsOfCallers() {
        return statements();
    }

    /**
     * The texts that most databases share, to be changed by each.
     *
     * @param now milliseconds since 1970, constant in a statement and not later than what the statement sees
     * @param present milliseconds since 1970, as late as the database can tell
     */
    static Map<SqlStatement, String> common(String now, String present) {
        Map<SqlStatement, String> texts = new EnumMap<>(SqlStatement.class);
        for (SqlStatement step : SqlStatement.values()) {
            texts.put(
                    step,
                    step.text
                            .replace("{record}", SqlStatement.SHOWN)
                            .replace("{absent}", SqlStatement.ABSENT)
                            .replace("{freed}", SqlStatement.FREED)
                            .replace("{lapsed}", SqlStatement.LAPSED)
                            .replace("{unfinished}", SqlStatement.UNFINISHED)
                            .replace("{doubted}", SqlStatement.DOUBTED)
                            .replace("{now}", now)
                            .replace("{present}", present));
        }
        return texts;
    }

    /**
     * Bounds how long the statements that follow wait for locks and, where the database can, how long the transaction may
     * keep its own locks while this process is silent. Only ever called in a transaction of our own.
     *
     * @return the statement that puts back what would outlive the transaction; empty where nothing does
     */
    abstract String bound(Connection connection, SqlDatabase.Options options) throws SQLException;

    /**
     * The same in the text of one statement, which saves trips.
     *
     * @return the text to send; empty where the bounds must be set before. A plain read needs none, since it waits for no lock
     */
    Optional<String> bounded(SqlStatement step, String text, SqlDatabase.Options options) {
        return text.startsWith("SELECT") && !text.contains("FOR UPDATE") ? Optional.of(text) : Optional.empty();
    }

    /**
     * Keeps the statements that follow from waiting for locks, in the caller's transaction.
     *
     * @return the statement that puts the former bound back; empty where there is nothing to put back
     */
    abstract String withoutWaiting(Connection connection) throws SQLException;

    /** Whether a statement after {@link #withoutWaiting} does not wait at all. */
    boolean refusesAtOnce() {
        return true;
    }

    /** Whether statements get a query time-out. */
    boolean timesOutStatements() {
        return true;
    }

    /** Whether a transaction can go on after a statement that failed. */
    boolean goesOnAfterErrors() {
        return true;
    }

    /**
     * What tells, without a trip, whether an error has aborted the connection's transaction. Valid until the transaction ends.
     * No error aborts one that {@linkplain #goesOnAfterErrors goes on after errors}.
     */
    BooleanSupplier isAborted(Connection connection) throws SQLException {
        return () -> false;
    }

    /**
     * Whether to change a row locks the gap before it, too, until the transaction ends; not where the row is found by its id.
     */
    boolean locksGaps() {
        return false;
    }

    /** Whether a row that refuses a new one has surely committed, so that what cannot be read is younger than the snapshot. */
    boolean seesWhatRefusesIt() {
        return false;
    }

    abstract boolean isLocked(SQLException error);

    abstract boolean isTransient(SQLException error);

    abstract boolean isDuplicate(SQLException error);

    /** Sends a statement as it is; nothing where it is empty. */
    static void execute(Connection connection, String text) throws SQLException {
        if (!text.isEmpty()) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(text);
            }
        }
    }

    /** What a failure means, whatever it is wrapped in. */
    final Fault fault(Throwable failure) {
        if (has(failure, error -> isDuplicate(error) && isDigestKey(error))) {
            return Fault.DUPLICATE;
        }
        if (has(failure, this::isDuplicate)) {
            return Fault.OTHER_DUPLICATE;
        }
        if (has(failure, this::isTransient)) {
            return Fault.TRANSIENT;
        }
        return has(failure, this::isLocked) ? Fault.LOCKED : Fault.OTHER;
    }

    private static boolean has(Throwable failure, Predicate<SQLException> kind) {
        return DatabaseRefusal.databaseErrors(failure).stream().anyMatch(kind);
    }

    /** All three databases name the constraint in the message, in whatever language. */
    private static boolean isDigestKey(SQLException error) {
        return DIGEST_KEY.matcher(String.valueOf(error.getMessage())).find();
    }

    static boolean isState(SQLException error, String state) {
        return state.equals(error.getSQLState());
    }
}
