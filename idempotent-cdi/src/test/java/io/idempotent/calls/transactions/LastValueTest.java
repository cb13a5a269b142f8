// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.nio.file.Files;
import java.nio.file.Path;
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

import static org.assertj.core.api.Assertions.assertThat;

/** The sequence with which a claim on PostgreSQL restores {@code lastval()}. {@link GeneratedIdTest} has the usual case. */
@Tag("slow")
class LastValueTest {
    private static final Path MIGRATION = Path.of("src/main/resources/io/idempotent/sql/postgresql/migration-5.sql");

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
            assertThat(log.warnings()).anyMatch(line -> line.matches(".*IDEMPOTENT-215.*migration-5.sql.*"));

            application.execute(Files.readString(MIGRATION));
            assertThat(valueAfterCall(application, "after")).isEqualTo(5001);
        }
    }

    @Test
    void userWhoOwnsNothing_needsTheGrantThatTheWarningNames() throws Exception {
        String user = "u" + UUID.randomUUID().toString().replace("-", "");
        try (Application owner = start(url, "create")) {
            String schema = owner.text("SELECT CURRENT_SCHEMA");
            owner.execute("CREATE ROLE " + user + " LOGIN");
            owner.execute("GRANT USAGE, CREATE ON SCHEMA " + schema + " TO " + user);
            owner.execute("GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA " + schema + " TO " + user);
        }
        String usersUrl = url.replace("user=postgres", "user=" + user);
        try (LogBook log = LogBook.open();
                Application application = start(usersUrl, "validate")) {
            inTransaction(() -> call(application, "first") + call(application, "second"));
            assertThat(runs).hasValue(2);
            assertThat(log.warnings()).anyMatch(line -> line.matches(".*IDEMPOTENT-215.*grant USAGE and UPDATE.*"));
        }

        try (Application owner = start(url, "create")) {
            owner.execute("GRANT USAGE, UPDATE ON SEQUENCE idempotency_lastval TO " + user);
        }
        try (LogBook log = LogBook.open();
                Application application = start(usersUrl, "validate")) {
            assertThat(valueAfterCall(application, "third")).isEqualTo(5000);
            assertThat(log.warnings()).noneMatch(line -> line.contains("IDEMPOTENT-215"));
        }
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
        try {
            return work.call();
        } finally {
            transaction.commit();
        }
    }
}
