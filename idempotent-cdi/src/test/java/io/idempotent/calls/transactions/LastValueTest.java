// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.transaction.UserTransaction;

import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.WhenSucceeded;
import io.idempotent.testing.Application;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The sequence with which a claim on PostgreSQL restores {@code lastval()}. {@link GeneratedIdTest} has the usual case. */
@Tag("slow")
class LastValueTest {
    private static final Path MIGRATION = Path.of("src/main/resources/io/idempotent/sql/postgresql/migration-6.sql");

    private final String url = TestDatabase.POSTGRESQL.newUrl();
    private final AtomicInteger runs = new AtomicInteger();

    @Test
    void lock_keepsTheValueOfACallerThatHasWrittenNothing() throws Exception {
        try (Application application = start(url, "create")) {
            application.execute("CREATE SEQUENCE countdown INCREMENT -1 START -7");
            IdempotentOperation<Void> lock = application
                    .bean(Idempotency.class)
                    .operation("lock")
                    .whenSucceeded(WhenSucceeded.RUN_AGAIN)
                    .build();

            for (long expected = -7; expected > -10; expected--) {
                long seen = inTransaction(() -> {
                    application.number("SELECT nextval('countdown')");
                    lock.key("stock").run(runs::incrementAndGet);
                    return application.number("SELECT lastval()");
                });
                assertThat(seen).isEqualTo(expected);
            }
            assertThat(runs).hasValue(3);
        }
    }

    @Test
    void duplicate_leavesItsTransactionWithoutAWrite() throws Exception {
        try (Application first = start(url, "create")) {
            assertThat(valueAfterCall(first, "paid")).isEqualTo(5000);
        }
        try (Application restarted = start(url, "create")) {
            long writers = inTransaction(() -> {
                call(restarted, "paid");
                return restarted.number("SELECT COUNT(txid_current_if_assigned())");
            });

            assertThat(writers).isZero();
            assertThat(runs).hasValue(1);
        }
    }

    @Test
    void tablesWithoutTheSequence_getItAtStartup() throws Exception {
        dropSequence();

        try (LogBook log = LogBook.open();
                Application application = start(url, "create")) {
            assertThat(valueAfterCall(application, "paid")).isEqualTo(5000);
            assertThat(log.warnings()).noneMatch(line -> line.contains("IDEMPOTENT-215"));
        }
    }

    @Test
    void managedSchema_runsCallsWithoutTheSequence_andUsesItOnceTheMigrationHasRun() throws Exception {
        dropSequence();

        try (LogBook log = LogBook.open();
                Application application = start(url, "validate")) {
            valueAfterCall(application, "before");
            assertThat(runs).hasValue(1);
            assertThat(log.warnings()).anyMatch(line -> line.matches(".*IDEMPOTENT-215.*migration-6.sql.*"));

            application.execute(Files.readString(MIGRATION));
            assertThat(valueAfterCall(application, "after")).isEqualTo(5001);
        }
    }

    @Test
    void databaseWithoutPlPgSql_keepsTheValue() throws Exception {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("DROP EXTENSION plpgsql");
        }

        assertKeepsValue(url, "create");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"prepareThreshold=-1", "preferQueryMode=simple", "autosave=always", "autosave=conservative"})
    void driverOption_keepsTheValue(String option) throws Exception {
        assertKeepsValue(url + "&" + option, "create");
    }

    @Test
    void migration_runsForAUserWhoDoesNotOwnTheTables() throws Exception {
        dropSequence();
        try (Application superuser = start(url, "validate")) {
            String owner = newName();
            superuser.execute("CREATE ROLE " + owner);
            superuser.execute("ALTER TABLE idempotency_lease OWNER TO " + owner);

            superuser.execute(Files.readString(MIGRATION));
            assertThat(valueAfterCall(superuser, "by hand")).isEqualTo(5000);
            superuser.execute("DROP SEQUENCE idempotency_lastval, orders");
        }

        assertKeepsValue(url, "create");
    }

    @Test
    void userWithTheCommonGrants_keepsTheValue() throws Exception {
        assertKeepsValue(createUser("USAGE, SELECT ON ALL SEQUENCES IN SCHEMA %s"), "validate");
    }

    @Test
    void sequenceOfTheFirstScript_servesEveryUserAfterTheMigration() throws Exception {
        dropSequence();
        try (Application owner = start(url, "validate")) {
            owner.execute(Files.readString(MIGRATION.resolveSibling("schema.sql")));
        }
        String usersUrl = createUser("USAGE, SELECT ON ALL SEQUENCES IN SCHEMA %s");
        try (LogBook log = LogBook.open();
                Application owner = start(url, "validate")) {
            assertThat(log.warnings()).noneMatch(line -> line.contains("IDEMPOTENT-215"));
            owner.execute(Files.readString(MIGRATION));
        }

        assertKeepsValue(usersUrl, "validate");
    }

    /** The user may not read the sequence of the library's ids, so the first claim leaves a value that is unreadable. */
    @Test
    void valueThatTheUserMayNotRead_failsNoCall() throws Exception {
        try (Application application = start(createUser("USAGE ON SEQUENCE %s.orders"), "validate")) {
            inTransaction(() -> call(application, "first") + call(application, "second") + call(application, "first"));

            assertThat(runs).hasValue(2);
            assertThat(valueAfterCall(application, "third")).isEqualTo(5000);
        }
    }

    /** A failed read would be followed by a draw from the spare sequence. */
    @Test
    void userWhoMayReadNoSequence_triesNoRead() throws Exception {
        try (Application application = start(createUser("SELECT ON %s.idempotency_series"), "validate")) {
            long before = application.number("SELECT nextval('idempotency_lastval')");
            inTransaction(() -> call(application, "first") + call(application, "second"));

            assertThat(runs).hasValue(2);
            assertThat(application.number("SELECT nextval('idempotency_lastval')"))
                    .isEqualTo(before + 1);
        }
    }

    @Test
    void spareSequence_showsOtherSessionsNoId() throws Exception {
        try (Application application = start(url, "create")) {
            assertThat(valueAfterCall(application, "paid")).isEqualTo(5000);

            assertThat(application.number("SELECT last_value FROM idempotency_lastval"))
                    .isZero();
        }
    }

    @Test
    void firstStatementOfATransaction_isTheInsertAlone() throws Exception {
        try (Application application = start(url, "create")) {
            String saved = inTransaction(() -> {
                call(application, "paid");
                return application.text("SELECT COALESCE(current_setting('idempotent.lastval', TRUE), '')");
            });

            assertThat(runs).hasValue(1);
            assertThat(saved).isEmpty();
        }
    }

    /** Makes joined calls, locks and batches, first in a session that has no value, and then in one that has. */
    private void assertKeepsValue(String url, String schemaMode) throws Exception {
        try (LogBook log = LogBook.open();
                Application application = start(url, schemaMode)) {
            Idempotency idempotency = application.bean(Idempotency.class);
            IdempotentOperation<Void> item = idempotency.operation("item").build();
            IdempotentOperation<Void> lock = idempotency
                    .operation("lock")
                    .whenSucceeded(WhenSucceeded.RUN_AGAIN)
                    .build();
            runs.set(0);
            inTransaction(() -> {
                application.execute("CREATE SEQUENCE IF NOT EXISTS orders START 5000");
                application.execute("DISCARD SEQUENCES");
                return call(application, "without a value");
            });
            // The driver prepares a statement on the server from its fifth run.
            for (int round = 0; round < 8; round++) {
                List<String> keys = List.of("old", "new " + round);
                long seen = inTransaction(() -> {
                    application.number("SELECT nextval('orders')");
                    call(application, keys.getLast());
                    lock.key(keys.getLast()).run(runs::incrementAndGet);
                    item.runBatch(keys, item::key, key -> runs.incrementAndGet());
                    return application.number("SELECT lastval()");
                });
                assertThat(seen).isEqualTo(5000 + round);
            }
            assertThat(runs).hasValue(2 + 3 * 8);
            assertThat(log.warnings()).noneMatch(line -> line.contains("IDEMPOTENT-215"));
        }
    }

    /** Returns the URL of a new user who may write the library's tables, and has one more grant in their schema. */
    private String createUser(String grant) {
        String user = newName();
        try (Application owner = start(url, "create")) {
            String schema = owner.text("SELECT CURRENT_SCHEMA");
            owner.execute("CREATE SEQUENCE orders START 5000");
            owner.execute("CREATE ROLE " + user + " LOGIN");
            owner.execute("GRANT USAGE, CREATE ON SCHEMA " + schema + " TO " + user);
            owner.execute("GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA " + schema + " TO " + user);
            owner.execute("GRANT " + grant.formatted(schema) + " TO " + user);
        }
        return url.replace("user=postgres", "user=" + user);
    }

    private static String newName() {
        return "u" + UUID.randomUUID().toString().replace("-", "");
    }

    private void dropSequence() {
        try (Application application = start(url, "create")) {
            application.execute("DROP SEQUENCE idempotency_lastval");
        }
    }

    private static Application start(String url, String schemaMode) {
        return Application.start(
                TestDatabase.POSTGRESQL,
                JtaServer.pool(url, 4),
                Map.of("idempotent.datasource", "default", "idempotent.schema", schemaMode));
    }

    /** Draws an order's id, makes a call with the key, and returns what the caller then takes for that id. */
    private long valueAfterCall(Application application, String key) throws Exception {
        application.execute("CREATE SEQUENCE IF NOT EXISTS orders START 5000");
        return inTransaction(() -> {
            application.number("SELECT nextval('orders')");
            call(application, key);
            return application.number("SELECT lastval()");
        });
    }

    /** Returns how many calls have run so far. */
    private int call(Application application, String key) throws Exception {
        application.bean(Idempotency.class).operation("line").build().key(key).run(runs::incrementAndGet);
        return runs.get();
    }

    private static <T> T inTransaction(Callable<T> work) throws Exception {
        UserTransaction transaction = com.arjuna.ats.jta.UserTransaction.userTransaction();
        transaction.begin();
        T result;
        try {
            result = work.call();
        } catch (Exception failure) {
            transaction.rollback();
            throw failure;
        }
        transaction.commit();
        return result;
    }
}
