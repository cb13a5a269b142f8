// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit.internal;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.statement.TableNames;

/** The command line and the exit code. */
public final class CheckCommand {
    private static final int PASSED = 0;
    private static final int FAILED = 1;
    private static final int NOT_STARTED = 2;

    private CheckCommand() {}

    /**
     * Runs the command.
     *
     * @param out takes each line
     * @param dialects returns the dialect for a JDBC product name
     * @return the exit code
     */
    public static int run(
            List<String> words,
            Map<String, String> environment,
            Consumer<String> out,
            Function<String, Dialect> dialects) {
        Optional<Arguments> arguments;
        try {
            arguments = Arguments.parse(words, environment);
        } catch (IllegalArgumentException invalidPrefix) {
            out.accept("The checks cannot start: " + invalidPrefix.getMessage());
            return NOT_STARTED;
        }
        if (arguments.isEmpty()) {
            out.accept(Arguments.USAGE);
            return NOT_STARTED;
        }
        Report report = new Report(line -> out.accept(arguments.get().withoutUrl(line)));
        try (ConnectionPool pool = new ConnectionPool(arguments.get())) {
            Class.forName("jakarta.transaction.Status");
            new CheckRun(pool, TableNames.with(arguments.get().prefix()), dialects, report)
                    .run(arguments.get().race());
            return report.summarize() ? PASSED : FAILED;
        } catch (ClassNotFoundException missing) {
            out.accept("Add the jar of jakarta.transaction:jakarta.transaction-api to the class path.");
            return NOT_STARTED;
        } catch (SQLException | IllegalArgumentException | Report.Failure unusable) {
            out.accept("The checks cannot start: " + arguments.get().withoutUrl(Report.describe(unusable)));
            return NOT_STARTED;
        }
    }
}
