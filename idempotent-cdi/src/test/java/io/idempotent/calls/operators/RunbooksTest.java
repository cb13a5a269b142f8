// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.operators;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.DocumentNumbers;
import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotencyException;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.Refusal;
import io.idempotent.WhenSucceeded;
import io.idempotent.testing.Application;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.Page;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Stages the incidents of {@code docs/operations/runbooks.md}, with Redis in front, and runs that page's SQL. */
@Tag("slow")
@OnDatabases({TestDatabase.POSTGRESQL, TestDatabase.MARIADB})
class RunbooksTest {
    private static final Pattern BLOCK = Pattern.compile("```sql\\n(.*?)```", Pattern.DOTALL);
    private static final String RESTORE = "After a database restore";
    private static final List<String> TABLES = List.of("idempotency_reservation", "idempotency_series");

    private static RedisProcess redis;
    private static Application application;
    private static String url;

    @Parameter
    TestDatabase database;

    private final Shop shop = application.bean(Shop.class);

    /** Each method returns its fencing token, which tells a replay from another run. */
    @ApplicationScoped
    @Transactional(rollbackOn = Exception.class)
    static class Shop {
        @Inject
        IdempotencyContext context;

        @Idempotent(name = "price", key = "#{order}")
        long price(String order) {
            return context.fence().orElseThrow();
        }

        @Idempotent(
                name = "pay",
                key = {"#{order}", "#{round}"})
        long pay(String order, int round) {
            return context.fence().orElseThrow();
        }

        @Idempotent(name = "export", key = "export", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        long export() {
            return context.fence().orElseThrow();
        }
    }

    @BeforeParameterizedClassInvocation
    static void start(TestDatabase database) {
        redis = RedisProcess.started();
        url = database.newUrl();
        Map<String, String> settings = Map.of(
                "idempotent.datasource",
                "default",
                "idempotent.redis.address",
                redis.address(),
                "idempotent.sql.number-block",
                "1");
        application = Application.start(database, JtaServer.pool(url, 10), settings, Shop.class);
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        application.close();
        redis.close();
    }

    private static String readSection(String heading) throws IOException {
        String page = Page.source("docs/operations/runbooks.md");
        int start = page.indexOf("### " + heading);
        return page.substring(start, page.indexOf("\n##", start));
    }

    /** Runs a section's statements, and returns the keys that its queries list. */
    private List<String> follow(String heading, Map<String, Object> values) throws Exception {
        List<String> statements = BLOCK.matcher(readSection(heading))
                .results()
                .map(block -> block.group(1).strip())
                .flatMap(Pattern.compile(";")::splitAsStream)
                .map(sql -> Pattern.compile(":(\\w+)")
                        .matcher(sql)
                        .replaceAll(name -> String.valueOf(values.get(name.group(1)))))
                .toList();
        return runInOneSession(statements);
    }

    private void raiseIds() throws Exception {
        String name = database == TestDatabase.MARIADB ? "raise-ids-mariadb.sql" : "raise-ids-postgresql.sql";
        assertThat(readSection(RESTORE)).contains(name);
        String script = Page.source("docs/examples/cookbook/src/main/sql/" + name);
        runInOneSession(Pattern.compile(";").splitAsStream(script.strip()).toList());
    }

    private static List<String> runInOneSession(List<String> statements) throws Exception {
        List<String> keys = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                if (statement.execute(sql) && sql.contains("key_text")) {
                    ResultSet rows = statement.getResultSet();
                    while (rows.next()) {
                        keys.add(rows.getString("key_text"));
                    }
                }
            }
        }
        return keys;
    }

    private static void backdate(String key, long millis) {
        application.execute(
                "UPDATE idempotency_reservation SET reserved_at = " + millis + " WHERE key_text = '" + key + "'");
    }

    @Test
    void query_listsTheCallsOfAnOrder_newestFirst() throws Exception {
        shop.price("SO-7");
        backdate("SO-7", 1);
        shop.pay("SO-7", 1);
        shop.pay("SO-8", 1);

        assertThat(follow("What happened to an order?", Map.of("part", "'SO-7'")))
                .containsExactly("SO-7|1", "SO-7");
    }

    @Test
    void afterABadRelease_itsCallsRunOnceMore_andNoOthers() throws Exception {
        long wrong = shop.price("during");
        List<Long> right = List.of(shop.price("before"), shop.price("after"), shop.pay("during", 1));
        Map.of("before", 999L, "during", 1500L, "during|1", 1500L, "after", 2001L)
                .forEach(RunbooksTest::backdate);
        Map<String, Object> hour = Map.of("operation", "'price'", "from_millis", 1000, "to_millis", 2000);

        assertThat(follow("After a bad release", hour)).containsExactly("during");

        long corrected = shop.price("during");
        assertThat(corrected).isGreaterThan(wrong);
        assertThat(follow("After a bad release", hour)).isEmpty();
        assertThat(shop.price("during")).isEqualTo(corrected);
        assertThat(right).containsExactly(shop.price("before"), shop.price("after"), shop.pay("during", 1));
    }

    @Test
    void afterARestore_noNumberOrTokenRepeats_andErasuresAreRepeated() throws Exception {
        DocumentNumbers numbers = application.bean(DocumentNumbers.class);
        numbers.next("invoice");
        shop.export();
        long saved = shop.price("saved");
        long personal = shop.price("ann");
        TABLES.forEach(table -> application.execute("CREATE TABLE saved_" + table + " AS SELECT * FROM " + table));
        long lostNumber = numbers.next("invoice");
        long lostToken = shop.price("lost");
        long lostLockToken = shop.export();
        String log = eraseAndReadLog("ann");

        restore();
        assertThat(numbers.next("invoice")).as("without the runbook").isEqualTo(lostNumber);
        assertThat(shop.price("lost")).isLessThanOrEqualTo(lostToken);
        assertThat(shop.export()).isLessThanOrEqualTo(lostLockToken);
        assertThat(shop.price("ann")).isEqualTo(personal);

        restore();
        follow(RESTORE, Map.of("series", "'invoice'"));
        raiseIds();
        repeatErasures(log);

        assertThat(numbers.next("invoice")).isGreaterThan(lostNumber);
        long lockToken = shop.export();
        assertThat(lockToken).isGreaterThan(lostLockToken);
        assertThat(shop.price("lost")).isGreaterThan(lostToken).isGreaterThan(lockToken);
        assertThat(shop.price("saved")).isEqualTo(saved);
        assertThatThrownBy(() -> shop.price("ann"))
                .isInstanceOfSatisfying(
                        IdempotencyException.class,
                        gone -> assertThat(gone.refusal()).isEqualTo(Refusal.ANSWER_GONE));
    }

    private static String eraseAndReadLog(String key) {
        IdempotencyRecords records = application.bean(IdempotencyRecords.class);
        String id = records.find("price", Optional.empty(), Optional.empty(), key)
                .orElseThrow()
                .id();
        try (LogBook log = LogBook.open()) {
            records.erase(id, "olga", "request 17");
            return String.join("\n", log.said());
        }
    }

    /** Erases the records that the expression of the page's {@code sed} command finds in the log. */
    private static void repeatErasures(String log) throws IOException {
        String section = readSection(RESTORE);
        String expression = section.substring(section.indexOf("\"s/") + "\"s/".length(), section.indexOf("/\\1/p"));
        IdempotencyRecords records = application.bean(IdempotencyRecords.class);
        Pattern.compile(expression).matcher(log).results().forEach(id -> records.erase(id.group(1), "olga", "again"));
    }

    private void restore() {
        boolean isMariaDb = database == TestDatabase.MARIADB;
        for (String table : TABLES) {
            application.execute("DELETE FROM " + table);
            application.execute("INSERT INTO " + table + (isMariaDb ? "" : " OVERRIDING SYSTEM VALUE")
                    + " SELECT * FROM saved_" + table);
        }
        long next = application.number("SELECT MAX(id) + 1 FROM idempotency_reservation");
        application.execute("ALTER TABLE idempotency_reservation "
                + (isMariaDb ? "AUTO_INCREMENT = " : "ALTER COLUMN id RESTART WITH ") + next);
    }
}
