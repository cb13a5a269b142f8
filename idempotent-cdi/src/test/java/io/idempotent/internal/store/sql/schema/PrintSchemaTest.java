// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.internal.support.settings.TablePrefix;
import io.idempotent.testkit.internal.PrintCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The command that prints the scripts, and the prefixes that it and the setting accept. */
class PrintSchemaTest {
    private static final Pattern NAME = Pattern.compile("\\w*idem\\w*");

    private final StringBuilder sql = new StringBuilder();
    private final List<String> messages = new ArrayList<>();

    @TempDir
    Path directory;

    private int print(String... words) {
        return PrintCommand.run(List.of(words), sql::append, messages::add);
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mariadb", "mysql", "h2", "oracle", "sqlserver", "db2", "derby", "hsqldb"})
    void everyNameOfEveryScript_getsThePrefix_andFits(String database) throws IOException {
        String prefix = "p".repeat(40);

        assertThat(print(database, "--table-prefix=" + prefix, "--directory=" + directory))
                .isZero();

        for (String script : new SchemaScripts(database.replace("mysql", "mariadb")).names()) {
            assertThat(NAME.matcher(Files.readString(directory.resolve(script)))
                            .results()
                            .map(MatchResult::group))
                    .isNotEmpty()
                    .allMatch(name -> name.startsWith(prefix) && name.length() <= TablePrefix.LONGEST_NAME);
        }
    }

    @Test
    void withoutAPrefix_theScriptsAreUnchanged() {
        SchemaScripts scripts = new SchemaScripts("postgresql");

        print("postgresql");
        print("PostgreSQL", "migration-4.sql");

        assertThat(sql).hasToString(scripts.text("schema.sql") + scripts.text("migration-4.sql"));
        assertThat(scripts.names())
                .containsExactly(
                        "schema.sql",
                        "migration-2.sql",
                        "migration-3.sql",
                        "migration-4.sql",
                        "migration-5.sql",
                        "migration-6.sql",
                        "migration-7.sql");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1a",
                "_a",
                "a-b",
                "a.b",
                "a b",
                "a%",
                "a$",
                "ä",
                "\u212a",
                "\"a\"",
                "a';--",
                "p0123456789012345678901234567890123456789"
            })
    void invalidPrefix_isRejected_byTheCommandAndTheSetting(String prefix) {
        assertThat(print("h2", "--table-prefix=" + prefix)).isEqualTo(2);

        assertThat(sql).isEmpty();
        assertThat(messages).containsExactly("--table-prefix " + TablePrefix.RULE);
        assertThat(SettingsReader.read(name -> Optional.of(prefix).filter(any -> name.equals(TablePrefix.SETTING)))
                        .problems())
                .singleElement()
                .asString()
                .contains("IDEMPOTENT-201", TablePrefix.RULE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sybase",
                "h2 migration-3.sql",
                "h2 --prefix=a",
                "h2 --table-prefix a",
                "h2 schema.sql more",
                "--table-prefix=a"
            })
    void wrongCommandLine_printsNoSql(String line) {
        assertThat(print(line.split(" "))).isEqualTo(2);

        assertThat(sql).isEmpty();
        assertThat(messages).hasSize(1);
    }

    @Test
    void existingFile_isNotReplaced() throws IOException {
        Path own = Files.writeString(directory.resolve("migration-2.sql"), "own");

        assertThat(print("h2", "--directory=" + directory)).isEqualTo(2);

        assertThat(own).hasContent("own");
        assertThat(directory.resolve("schema.sql")).doesNotExist();
    }
}
