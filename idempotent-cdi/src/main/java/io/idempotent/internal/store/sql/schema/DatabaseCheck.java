// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

import io.idempotent.internal.store.sql.DatabaseFeatures;
import io.idempotent.internal.store.sql.RedactedSqlError;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.StartupDialect;
import io.idempotent.internal.store.sql.StatementDialect.Fault;
import io.idempotent.internal.store.sql.Statements;
import io.idempotent.internal.store.sql.statement.NamedSql;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;

/**
 * Checks at startup that the database can run every statement that the store sends later. The tables must exist, and
 * the checks commit no change.
 */
final class DatabaseCheck {
    /** Matches the SQLStates of syntax errors, missing privileges and unsupported features. */
    private static final Pattern REJECTED = Pattern.compile("42...|0A...");

    private static final String CHECK_DATABASE = "Check your database with io.idempotent.testkit.CheckDatabase.";

    private final SqlDatabase database;
    private final StartupDialect dialect;
    private final Consumer<Problem> warnings;

    DatabaseCheck(SqlDatabase database, Consumer<Problem> warnings) {
        this.warnings = warnings;
        this.database = database;
        this.dialect = database.dialect();
    }

    /**
     * Warns if the project's tests have not run on this database product. The check needs no table, so it can run first
     * and explain why creating the tables fails.
     */
    void warnIfUntested() {
        dialect.untested().ifPresent(text -> warn(Message.UNTESTED_DIALECT, "idempotent.datasource", text));
        try {
            database.read(dialect::compatibleProduct)
                    .ifPresent(product -> warn(
                            Message.UNTESTED_DATABASE,
                            "idempotent.datasource",
                            "The database is " + product
                                    + ", which reports another product's name. It is unsupported, because its locks and"
                                    + " transactions differ. "
                                    + CHECK_DATABASE + " It tests no cluster or failover."));
        } catch (Exception failure) {
            // No warning is needed here, because the next check reports a database that does not respond.
            RedactedSqlError.log(System.Logger.Level.DEBUG, "The database's version could not be read", failure);
        }
    }

    /**
     * Checks the database's statements and settings, reports warnings, and returns one sentence for each problem that
     * makes the database unusable. An old version alone is only a warning, because proxies and compatible products
     * report versions of their own; what counts is whether the statements are accepted.
     *
     * @param maxResult the size of the largest result that is stored, in bytes
     */
    List<String> problems(int maxResult) {
        warnOfMissingKeys();
        try {
            return database.read(session -> findProblems(session, maxResult));
        } catch (Exception failure) {
            return List.of("The database cannot be examined: " + failure.getMessage()
                    + ". Check that it is running, and that the user may read its settings.");
        }
    }

    private List<String> findProblems(Session session, int maxResult) throws SQLException {
        Optional<String> version = dialect.unsupportedVersion(session);
        Optional<String> rejected = runsStatements(session) ? Optional.empty() : findRejectedStatement(session);
        if (rejected.isPresent()) {
            return List.of(rejected.get() + " "
                    + version.orElse(
                            "Check the database's compatibility mode and the user's privileges on the tables."));
        }
        version.ifPresent(text -> warn(Message.OLD_DATABASE, "idempotent.datasource", text));
        dialect.resultLimit(session, maxResult)
                .ifPresent(text -> warn(Message.SMALL_PACKET_LIMIT, "idempotent.max-result", text));
        List<String> unsafe = dialect.unsafeSettings(session);
        if (unsafe.isEmpty()
                && session.connection().getTransactionIsolation() == Connection.TRANSACTION_READ_UNCOMMITTED) {
            warn(
                    Message.READ_UNCOMMITTED,
                    "idempotent.datasource",
                    "has the isolation level READ UNCOMMITTED, at which a duplicate can get the result of a call that then rolls back;"
                            + " set READ COMMITTED in the datasource. On WildFly, remove <isolation-level> from a web.xml, because it is read one level too low");
        }
        return unsafe;
    }

    /**
     * Runs the checks that write rows and roll them back, and returns the problems that they find. They need a
     * datasource that takes part in transactions. An unexpected SQL error makes the database unusable only if the
     * project's tests have not run on that product. On a tested product it is a warning, because the statements are
     * known to work.
     */
    List<String> problemsInTransactions() {
        try {
            return Probe.retrying(database, () -> {
                if (!EncodingProbe.comesBackUnchanged(database)) {
                    database.updateFeatures(DatabaseFeatures::escapingNonAscii);
                }
                Optional<String> problem = ReservationProbe.problem(database);
                if (problem.isEmpty() && database.read(this::runsStatements)) {
                    new StatementCheck(database).run();
                }
                return problem.stream().toList();
            });
        } catch (Exception failure) {
            String reason = RedactedSqlError.databaseErrors(failure).stream()
                    .findFirst()
                    .map(SQLException::getMessage)
                    .orElseGet(failure::toString);
            Fault fault = database.fault(failure);
            if (isUntested() && fault != Fault.TRANSIENT && !fault.isLockTimeout()) {
                return List.of("The database fails a statement that the library needs: " + reason
                        + ". Check the user's privileges on the tables, and compare them with schema.sql. "
                        + CHECK_DATABASE);
            }
            warn(
                    Message.UNFINISHED_DATABASE_CHECKS,
                    "idempotent.datasource",
                    "Startup could not finish its checks in a transaction: " + reason + ". " + CHECK_DATABASE
                            + " If the database was only busy, that is not necessary.");
            return List.of();
        }
    }

    /**
     * Reports if the lease table or the table of document numbers lacks its primary key, or if the reservation table lacks
     * an index on its id. Without a primary key, an application works until two nodes insert the same row at once.
     * Without the index, it is only slower.
     */
    private void warnOfMissingKeys() {
        try {
            database.read(this::findMissingKeys).forEach(warnings);
        } catch (Exception failure) {
            RedactedSqlError.log(System.Logger.Level.DEBUG, "The keys of the tables could not be read", failure);
        }
    }

    private List<Problem> findMissingKeys(Session session) throws SQLException {
        Tables tables = new Tables(session.connection(), dialect, database.tableNames());
        List<Problem> missing = new ArrayList<>();
        for (String column : tables.withoutPrimaryKey()) {
            missing.add(new Problem(
                    Message.NO_PRIMARY_KEY,
                    "idempotent.schema",
                    column + " is not unique, so concurrent calls can insert a row twice; add the primary key that it"
                            + " has in schema.sql"));
        }
        if (!tables.hasIndexOnId()) {
            missing.add(new Problem(
                    Message.NO_INDEX_ON_ID,
                    "idempotent.schema",
                    "in the table of records, id has no index, so the purge and the console read the whole table;"
                            + " create an index on that column"));
        }
        return missing;
    }

    /**
     * Returns whether the statements must be checked by running them instead of only parsing them. That is needed if
     * the driver cannot parse a statement without running it. It is also needed for an untested database, whose driver
     * may not send the statement to the server, or may reject statements that work.
     */
    private boolean runsStatements(Session session) throws SQLException {
        return isUntested() || !dialect.canParse(session);
    }

    private boolean isUntested() {
        return dialect.untested().isPresent();
    }

    /**
     * Makes the database parse every statement, and returns a sentence about the first one that it rejects as invalid
     * or forbidden. Any other error causes only a warning, because a server may not allow parsing without running. A
     * rejected statement for document numbers also causes only a warning, because an application may never use that
     * feature.
     */
    private Optional<String> findRejectedStatement(Session session) {
        Optional<String> unchecked = Optional.empty();
        for (Sql statement : dialect.statements()) {
            try {
                parse(session, statement);
            } catch (SQLException failure) {
                String text = "The database rejects a statement that the library needs: " + failure.getMessage() + ".";
                if (REJECTED.matcher(String.valueOf(failure.getSQLState())).matches()
                        && !statement.template().contains("{series}")) {
                    return Optional.of(text);
                }
                unchecked = unchecked.or(() -> Optional.of(text));
            }
        }
        unchecked.ifPresent(text -> warn(
                Message.STATEMENT_REJECTED,
                "idempotent.datasource",
                text + " Check the tables and the user's privileges on them."));
        return Optional.empty();
    }

    private void parse(Session session, Sql statement) throws SQLException {
        Statements statements = database.statements();
        for (NamedSql sql :
                Set.copyOf(List.of(statements.own(statement).sql(), statements.inCallersTransaction(statement)))) {
            dialect.parse(session.connection(), sql.text());
        }
    }

    private void warn(Message message, String place, String text) {
        warnings.accept(new Problem(message, place, text));
    }
}
