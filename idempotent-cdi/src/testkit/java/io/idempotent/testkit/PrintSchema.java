// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.util.List;

import io.idempotent.testkit.internal.PrintCommand;

/**
 * Prints the library's DDL scripts with a table prefix, for a migration tool such as Flyway or Liquibase.
 *
 * <pre>
 * java -cp idempotent-cdi.jar:idempotent-cdi-testkit.jar \
 *     io.idempotent.testkit.PrintSchema DATABASE [SCRIPT] [--table-prefix=PREFIX] [--directory=PATH]
 * </pre>
 *
 * <p>The script is {@code schema.sql} unless you name a migration, for example {@code migration-2.sql}. With
 * {@code --directory}, the command writes the schema and every migration to a file of its own, and replaces no file. It
 * does not connect to a database. The exit code is 0 after a success, and 2 otherwise.
 */
public final class PrintSchema {
    private PrintSchema() {}

    /**
     * Prints or writes the scripts, and ends the process.
     *
     * @param arguments the database product, for example {@code postgresql}, and optionally a script, the value of
     *     {@code idempotent.sql.table-prefix} and a directory
     */
    public static void main(String[] arguments) {
        System.exit(PrintCommand.run(List.of(arguments), System.out::print, System.err::println));
    }
}
