// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit.internal;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.logging.Filter;
import java.util.logging.Logger;

import io.idempotent.internal.store.sql.CurrentSchema;
import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.SqlOptions;
import io.idempotent.internal.store.sql.admin.SqlAdmin;
import io.idempotent.internal.store.sql.schema.FeatureProbes;
import io.idempotent.internal.store.sql.schema.HomeSchema;
import io.idempotent.internal.store.sql.schema.SqlBackend;
import io.idempotent.internal.store.sql.schema.StatementCheck;
import io.idempotent.internal.store.sql.statement.TableNames;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.SchemaMode;

import static io.idempotent.testkit.internal.Report.require;

/** All checks in their order, between the creation and the removal of the tables. */
final class CheckRun {
    static final int MAX_RESULT = 1 << 20;

    private final Report report;
    private final ConnectionPool pool;
    private final String product;
    private final ScratchTables tables;
    private final SqlDatabase database;
    private final Calls calls;

    @SuppressWarnings("try") // The second connection is opened so that the pool has two to lend in turn.
    CheckRun(ConnectionPool pool, TableNames names, Function<String, Dialect> dialects, Report report)
            throws SQLException {
        this.report = report;
        this.pool = pool;
        Dialect dialect;
        try (Connection connection = pool.borrow();
                Connection second = pool.borrow()) {
            DatabaseMetaData server = connection.getMetaData();
            dialect = dialects.apply(server.getDatabaseProductName());
            product = server.getDatabaseProductName() + " " + server.getDatabaseProductVersion() + ", "
                    + server.getDriverName() + " " + server.getDriverVersion() + ", dialect " + dialect.name();
        }
        LocalTransactions transactions = new LocalTransactions(pool);
        tables = new ScratchTables(pool, dialect, names);
        database = SqlDatabase.open(
                transactions.dataSource(), transactions, transactions, SqlOptions.nesting(8), any -> dialect);
        database.useTables(names);
        calls = new Calls(database, transactions);
    }

    void run(Duration race) throws SQLException {
        tables.acquire();
        Thread onInterrupt = new Thread(() -> report.check("cleanup", tables::drop));
        Runtime.getRuntime().addShutdownHook(onInterrupt);
        try {
            report.check("database", () -> product);
            if (report.check("startup", this::startup)) {
                checkBehaviour(race);
            }
        } finally {
            report.check("cleanup", tables::drop);
            Runtime.getRuntime().removeShutdownHook(onInterrupt);
        }
    }

    /** Statements name their schema, as those of an application do. */
    private String startup() throws SQLException {
        try (Connection connection = pool.borrow()) {
            String schema = connection.getMetaData().supportsSchemasInDataManipulation()
                    ? CurrentSchema.of(connection)
                    : connection.getCatalog();
            new HomeSchema(database.dialect(), Optional.ofNullable(schema), false, warning -> {}).applyTo(database);
        }
        List<String> problems = SqlBackend.problems(
                database, SchemaMode.CREATE, MAX_RESULT, warning -> report.warn("startup", warning.toString()));
        require(problems.isEmpty(), String.join(" ", problems));
        new FeatureProbes(database).findAborts();
        SqlAdmin.of(calls.node()).identity();
        return "the tables are created, and an application would start";
    }

    private void checkBehaviour(Duration race) {
        RecordChecks records = new RecordChecks(calls);
        LockChecks locks = new LockChecks(calls, database.dialect(), report);
        TransactionChecks transactions = new TransactionChecks(calls);
        report.check("statements", this::statements);
        report.check("clock", records::clock);
        report.check("ids", records::ids);
        report.check("duplicates", records::duplicates);
        report.check("strings", records::strings);
        report.check("results", records::results);
        report.check("claim-wait", locks::claim);
        report.check("reserve-wait", locks::reservation);
        report.check("locked-read", locks::uncommittedResult);
        report.check("batches", transactions::batches);
        report.check("aborts", transactions::aborts);
        report.check("leases", records::leases);
        report.check("purge", records::purge);
        report.check("race", () -> race(race));
    }

    private String statements() throws Exception {
        new StatementCheck(database).run();
        return "the database runs each of them";
    }

    private String race(Duration time) throws Exception {
        // The race keeps keys locked beyond their leases on purpose, so the warning about that would mislead.
        Logger logger = Logger.getLogger("io.idempotent");
        Filter before = logger.getFilter();
        logger.setFilter(entry -> !entry.getMessage().startsWith(Message.LOCKED_AFTER_LEASE.id()));
        try {
            String summary = new Race(calls).run(time);
            require(pool.deadlocks() == 0, "The database reported " + pool.deadlocks() + " deadlocks");
            return summary;
        } finally {
            logger.setFilter(before);
        }
    }
}
