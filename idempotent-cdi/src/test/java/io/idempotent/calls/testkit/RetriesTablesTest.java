// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.testkit;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import jakarta.inject.Qualifier;

import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyedCall;
import io.idempotent.Recovery;
import io.idempotent.TransactionBoundary;
import io.idempotent.testing.Application;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import io.idempotent.testkit.Retries;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@OnDatabases
class RetriesTablesTest {
    @Parameter
    TestDatabase database;

    @Test
    void changedTable_isFoundUnlessItIsNamed() throws Exception {
        try (Application application = TrialShop.start(database)) {
            TrialShop shop = application.bean(TrialShop.class);
            Callable<Long> sales = () -> application.number("SELECT COUNT(*) FROM sale");
            KeyedCall.Action sell = () -> {
                application.execute("INSERT INTO sale VALUES ('secret')");
                shop.commitAlone(() -> application.execute("UPDATE stock SET amount = amount - 1"));
            };

            assertThatThrownBy(() -> Retries.assertSafe(() -> shop.place("secret", sell), sales))
                    .hasMessageFindingMatch("(?i)Each failed attempt of 'place' changes the table \\S*stock")
                    .hasMessageNotContainingAny("secret", "Count");
            Retries.assertSafe(Set.of("Stock"), () -> shop.place("other", sell), sales);
            if (database == TestDatabase.MARIADB) {
                String table = application.text("SELECT DATABASE()") + ".stock";
                Retries.assertSafe(Set.of(table), () -> shop.place("third", sell), sales);
            }
        }
    }

    @Test
    @Tag("slow")
    void unreadableDatasource_isReportedWithTheFindingsOfTheReadableTables() throws Exception {
        try (Application application = TrialShop.start(database, ClosedArchive.class)) {
            TrialShop shop = application.bean(TrialShop.class);
            Callable<Long> sales = () -> application.number("SELECT COUNT(*) FROM sale");
            KeyedCall.Action sell = () -> {
                application.execute("INSERT INTO sale VALUES ('secret')");
                shop.commitAlone(() -> application.execute("UPDATE stock SET amount = amount - 1"));
            };

            assertThatThrownBy(() -> Retries.assertSafe(() -> shop.place("first", sell), sales))
                    .hasMessageFindingMatch("(?i)changes the table \\S*stock")
                    .hasMessageContaining("datasource:archive cannot be read");
            assertThatThrownBy(() -> Retries.assertSafe(Set.of("stock"), () -> shop.place("second", sell), sales))
                    .hasMessageStartingWith("The call cannot be tested: datasource:archive cannot be read");
            Retries.assertSafe(Set.of("stock", "datasource:archive"), () -> shop.place("third", sell), sales);
        }
    }

    /** Provides a second datasource, whose database does not exist. */
    @ApplicationScoped
    static class ClosedArchive {
        @Qualifier
        @Retention(RetentionPolicy.RUNTIME)
        @interface Archive {}

        @Produces
        @Archive
        @Named("archive")
        DataSource createDataSource() {
            JdbcDataSource archive = new JdbcDataSource();
            archive.setURL("jdbc:h2:mem:archive;IFEXISTS=TRUE");
            return archive;
        }
    }

    @Test
    @Tag("slow")
    void datasourceBean_isReadAlthoughItHasNoRecords() {
        try (Application application = Application.start(database, Map.of("idempotent.store", "memory"))) {
            application.execute("CREATE TABLE audit (id INT)");
            IdempotentOperation<Void> send = application
                    .bean(Idempotency.class)
                    .operation("send")
                    .transaction(TransactionBoundary.NOT_SUPPORTED)
                    .recovery(Recovery.RETRY)
                    .build();
            KeyedCall.Action audit = () -> application.execute("INSERT INTO audit VALUES (NULL)");

            assertThatThrownBy(() -> Retries.assertSafe(
                            () -> send.key("a").run(audit), () -> application.number("SELECT COUNT(*) FROM audit")))
                    .hasMessageFindingMatch("(?i)changes the table \\S*audit");
        }
    }

    @Test
    @Tag("nightly")
    void oneChangeInAMillionRows_isFoundIn256Megabytes(@TempDir Path directory) throws Exception {
        // These options make H2 compact its file while the table is read, as it otherwise does only on a slow machine.
        String h2 = "jdbc:h2:" + directory.resolve("large") + ";RETENTION_TIME=0;WRITE_DELAY=100";
        String url = database == TestDatabase.H2 ? h2 : database.newUrl();
        Path log = directory.resolve("log");
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Process process = new ProcessBuilder(
                        java.toString(),
                        "-Xmx256m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        LargeTable.class.getName(),
                        database.name(),
                        url)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(Files.readString(log))
                .containsPattern("(?i)changes the table \\S*history")
                .doesNotContain("OutOfMemory");
    }

    /** Ends with the finding as its uncaught error. The table's text alone is larger than the heap. */
    static final class LargeTable {
        private LargeTable() {}

        public static void main(String[] arguments) throws Exception {
            try (Application application = Application.start(
                    TestDatabase.valueOf(arguments[0]),
                    JtaServer.pool(arguments[1], 10),
                    Map.of("idempotent.datasource", "default"),
                    TrialShop.class,
                    TrialShop.Charges.class)) {
                application.execute("CREATE TABLE history (id INT PRIMARY KEY, version INT, note VARCHAR(300))");
                application.execute("INSERT INTO history VALUES (0, 0, REPEAT('x', 270))");
                int rows = 1;
                while (rows < 1_000_000) {
                    rows += application.execute(
                            "INSERT INTO history SELECT id + " + rows + ", 0, note FROM history WHERE id < 20000");
                }
                TrialShop shop = application.bean(TrialShop.class);
                String change = "UPDATE history SET version = version + 1 WHERE id = 999999";
                Retries.assertSafe(
                        () -> shop.send("a", () -> application.execute(change)),
                        () -> application.number("SELECT version FROM history WHERE id = 999999"));
            }
        }
    }
}
