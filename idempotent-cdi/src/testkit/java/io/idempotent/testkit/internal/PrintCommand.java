// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

import io.idempotent.internal.store.sql.schema.SchemaScripts;
import io.idempotent.internal.store.sql.statement.TableNames;

/** Implements the command {@code PrintSchema}. */
public final class PrintCommand {
    private static final int DONE = 0;
    private static final int FAILED = 2;
    private static final String DIRECTORY = "--directory";
    private static final List<String> DATABASES =
            List.of("postgresql", "mariadb", "mysql", "h2", "oracle", "sqlserver", "db2", "derby", "hsqldb");
    private static final String USAGE = "Usage: PrintSchema " + String.join("|", DATABASES)
            + " [SCRIPT] [--table-prefix=PREFIX] [--directory=PATH]";

    private final SchemaScripts scripts;
    private final TableNames names;

    private PrintCommand(String database, TableNames names) {
        if (!DATABASES.contains(database)) {
            throw new IllegalArgumentException(USAGE);
        }
        this.scripts = new SchemaScripts(database.equals("mysql") ? "mariadb" : database);
        this.names = names;
    }

    /**
     * Runs the command.
     *
     * @param sql receives the text of a script, and nothing else
     * @param messages receives each line that is meant for the user
     * @return the exit code
     */
    public static int run(List<String> words, Consumer<String> sql, Consumer<String> messages) {
        try {
            CommandLine line = CommandLine.parse(words, Set.of(CommandLine.TABLE_PREFIX, DIRECTORY))
                    .filter(parsed -> Set.of(1, 2).contains(parsed.operands().size()))
                    .orElseThrow(() -> new IllegalArgumentException(USAGE));
            PrintCommand command = new PrintCommand(
                    line.operands().get(0).toLowerCase(Locale.ROOT), TableNames.with(line.tablePrefix()));
            List<String> wanted =
                    command.select(line.operands().stream().skip(1).findFirst());
            Optional<Path> directory = line.option(DIRECTORY).map(Path::of);
            if (directory.isPresent()) {
                command.write(wanted, directory.get(), messages);
            } else {
                sql.accept(command.render(wanted.get(0)));
            }
            return DONE;
        } catch (IllegalArgumentException wrong) {
            messages.accept(String.valueOf(wrong.getMessage()));
            return FAILED;
        } catch (IOException failure) {
            messages.accept("The scripts cannot be written: " + failure);
            return FAILED;
        }
    }

    /** Returns the script that the user has named, or else all scripts, beginning with the schema. */
    private List<String> select(Optional<String> script) {
        List<String> all = scripts.names();
        if (script.isPresent() && !all.contains(script.get())) {
            throw new IllegalArgumentException("This database has only these scripts: " + String.join(", ", all));
        }
        return script.map(List::of).orElse(all);
    }

    private String render(String script) {
        return names.render(scripts.text(script));
    }

    /** Writes nothing if one of the files exists, because an application can have a schema.sql of its own. */
    private void write(List<String> wanted, Path directory, Consumer<String> messages) throws IOException {
        for (String script : wanted) {
            if (Files.exists(directory.resolve(script))) {
                throw new IllegalArgumentException(directory.resolve(script) + " exists already. Nothing was written.");
            }
        }
        Files.createDirectories(directory);
        for (String script : wanted) {
            messages.accept("Wrote " + Files.writeString(directory.resolve(script), render(script)));
        }
    }
}
