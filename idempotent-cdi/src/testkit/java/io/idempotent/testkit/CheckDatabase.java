// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.util.List;

import io.idempotent.internal.store.sql.dialect.Dialects;
import io.idempotent.testkit.internal.CheckCommand;

/**
 * Checks that a database and its driver behave as the library needs, and prints one line per check.
 *
 * <pre>
 * java -cp idempotent-cdi.jar:idempotent-cdi-testkit.jar:jakarta.transaction-api.jar:driver.jar \
 *     io.idempotent.testkit.CheckDatabase JDBC_URL [SCHEMA] [--table-prefix=PREFIX] [--seconds=60]
 * </pre>
 *
 * <p>User and password come from the environment variables {@code JDBC_USER} and {@code JDBC_PASSWORD}. The command creates its tables
 * and drops them at the end. It does not run where one of them exists already. The exit code is 0 if no check failed, 1 if one did, and
 * 2 if the checks could not start.
 *
 * <p>The user must be allowed to create and drop tables in the schema. On SQL Server, omit the schema: the command uses
 * the user's default schema.
 */
public final class CheckDatabase {
    private CheckDatabase() {}

    /**
     * Runs the checks and ends the process.
     *
     * @param arguments the URL, optionally a scratch schema, a table prefix, and for how many seconds calls race
     */
    public static void main(String[] arguments) {
        // The checks provoke failures, whose stack traces would bury the report.
        System.getProperties().putIfAbsent("java.util.logging.SimpleFormatter.format", "log: %5$s%n");
        System.exit(CheckCommand.run(List.of(arguments), System.getenv(), System.out::println, Dialects::of));
    }
}
