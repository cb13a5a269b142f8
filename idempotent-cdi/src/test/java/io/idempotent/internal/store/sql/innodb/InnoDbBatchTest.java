// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.innodb;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.internal.store.sql.AbstractSqlTest;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.SqlFixture;
import io.idempotent.internal.store.sql.SqlOptions;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.dialect.Dialects;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Acquisition.Acquired;
import io.idempotent.spi.Acquisition.InProgress;
import io.idempotent.spi.Acquisition.Succeeded;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Keys that are claimed together lock and hide no more than single claims. Each driver can connect to either server. */
@OnDatabases(TestDatabase.MARIADB)
class InnoDbBatchTest extends AbstractSqlTest {
    private static final String ROWS = "SELECT COUNT(*) FROM idempotency_reservation";

    /** The optimizer is most inclined to scan a small table. */
    @BeforeEach
    void noRows() {
        server().execute("TRUNCATE TABLE idempotency_reservation");
        store = new SqlStore(fixture.database(SqlFixture.SHORT_TIMEOUTS));
    }

    private String url(String driver) {
        return server().url().replaceFirst("jdbc:\\w+", "jdbc:" + driver);
    }

    private SqlStore node(AgroalDataSource pool) throws Exception {
        return new SqlStore(SqlDatabase.open(
                pool, server().newTransaction(), server().registry(), SqlFixture.SHORT_TIMEOUTS, Dialects::of));
    }

    /** Claims the keys, completes those that were acquired, and returns the type of each reply. */
    private static List<Class<?>> claimAll(SqlStore node, int... keys) {
        List<Acquisition> replies = node.claimAll(
                IntStream.of(keys).mapToObj(key -> reservation(digest(key))).toList(), keep("gone"));
        replies.stream()
                .filter(Acquired.class::isInstance)
                .forEach(reply ->
                        assertThat(node.complete(hold(reply), keep("done"))).isEqualTo(Transition.APPLIED));
        return replies.stream().<Class<?>>map(Object::getClass).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "mariadb, REPEATABLE_READ, false", "mariadb, READ_COMMITTED, true", "mariadb, SERIALIZABLE, false",
        "mysql, REPEATABLE_READ, false", "mysql, READ_COMMITTED, true", "mysql, SERIALIZABLE, false"
    })
    void openBatchWithDuplicates_letsOtherKeysGoOn(
            String driver, TransactionIsolation isolation, boolean preparesOnServer) throws Exception {
        String url =
                url(driver) + "&sessionVariables=auto_increment_increment=3&useServerPrepStmts=" + preparesOnServer;
        server().inTransaction(() -> claimAll(store, 39, 40, 41));
        try (AgroalDataSource pool = JtaServer.isolatedPool(url, 1, isolation)) {
            SqlStore node = node(pool);

            server().inTransaction(() -> {
                assertThat(claimAll(node, 10, 20, 40, 41, 60, 70))
                        .containsExactly(
                                Acquired.class,
                                Acquired.class,
                                Succeeded.class,
                                Succeeded.class,
                                Acquired.class,
                                Acquired.class);
                other.runs(() -> server().inTransaction(() ->
                        assertThat(claimAll(store, 5, 15, 25, 50, 65, 80)).containsOnly(Acquired.class)));
            });
        }
        assertThat(server().number(ROWS)).isEqualTo(13);
        assertThat(Stream.of(10, 20, 60, 70).map(key -> ask(digest(key)))).hasOnlyElementsOfType(Succeeded.class);
    }

    @ParameterizedTest
    @CsvSource({
        "mariadb, org.mariadb.jdbc.MariaDbDataSource, false, 250",
        "mariadb, org.mariadb.jdbc.MariaDbDataSource, true, 3",
        "mysql, com.mysql.cj.jdbc.MysqlXADataSource, false, 3",
        "mysql, com.mysql.cj.jdbc.MysqlXADataSource, true, 20"
    })
    void deferredCompletion_storesEachOutcome_locksNoGap_andFixesNoSnapshot(
            String driver, String provider, boolean preparesOnServer, int keys) throws Exception {
        Duration timeout = Duration.ofSeconds(9);
        SqlOptions deferring = new SqlOptions(timeout, timeout, 2, timeout, false, Duration.ZERO, true);
        Map<Hold, Completion> completions = new HashMap<>();
        try (AgroalDataSource pool =
                JtaServer.xaPool(url(driver) + "&useServerPrepStmts=" + preparesOnServer, 2, provider)) {
            SqlStore node = new SqlStore(
                    SqlDatabase.open(pool, server().newTransaction(), server().registry(), deferring, Dialects::of));
            server().inTransaction(() -> {
                node.claimAll(
                                Stream.generate(() -> reservation(anyDigest()))
                                        .limit(keys)
                                        .toList(),
                                keep("gone"))
                        .forEach(reply -> completions.put(
                                hold(reply),
                                Completion.keep(anyDigest().value(), Duration.ofDays(1), Optional.empty())));

                assertThat(node.deferCompletions().orElseThrow().complete(completions))
                        .isEqualTo(Transition.APPLIED);
                assertThat(node.guard().hasProvisional(List.copyOf(completions.keySet())))
                        .isFalse();

                Digest later = anyDigest();
                other.runs(() -> acquired(later));
                Optional<Row> seen = node.database()
                        .inCallersTransaction(
                                session -> node.database().dialect().read(session, later));
                assertThat(seen).isPresent();
            });
        }
        completions.forEach((hold, completion) ->
                assertThat(completion.outcome()).contains(((Succeeded) ask(hold.digest())).outcome()));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 20, 250})
    void newKeys_lockNoGap_andFixNoSnapshot(int keys) throws Exception {
        server().inTransaction(() -> {
            assertThat(claimAll(store, IntStream.rangeClosed(1, keys).toArray()))
                    .containsOnly(Acquired.class);
            other.runs(() -> acquired(anyDigest()));

            assertThat(server().number(ROWS)).isEqualTo(keys + 1);
        });
    }

    @ParameterizedTest
    @CsvSource({"mariadb, org.mariadb.jdbc.MariaDbDataSource", "mysql, com.mysql.cj.jdbc.MysqlXADataSource"})
    void rollbackOfAnXaTransaction_undoesItsBatch_butNoReservation(String driver, String provider) throws Exception {
        try (AgroalDataSource pool = JtaServer.xaPool(url(driver), 2, provider)) {
            SqlStore node = node(pool);
            server().inTransaction(() -> claimAll(node, 10, 20));

            server().inTransactionThatRollsBack(() -> {
                assertThat(claimAll(node, 20, 30, 40)).containsExactly(Succeeded.class, Acquired.class, Acquired.class);
                assertThat(node.acquire(reservation(digest(50)), KeyHint.NEW)).isInstanceOf(Acquired.class);
            });
            assertThat(node.acquire(reservation(digest(30)), KeyHint.NEW)).isInstanceOf(Acquired.class);

            assertThat(server().number(ROWS + " WHERE state = 'P'")).isEqualTo(2);
            assertThat(server().number(ROWS)).isEqualTo(4);
        }
    }

    /** The sleep outlasts the margin that the claim adds to the shorter retention. */
    @ParameterizedTest
    @ValueSource(longs = {1, 86_400})
    void retention_countsFromTheCompletion(long seconds) throws Exception {
        Duration retention = Duration.ofSeconds(seconds);
        List<Reservation> calls = Stream.of(reservation(digest(1)), reservation(digest(2)))
                .map(call -> new Reservation(
                        call.digest(), call.fingerprint(), call.owner(), LEASE, retention, call.origin()))
                .toList();

        server().inTransaction(() -> {
            List<Acquisition> replies = store.claimAll(calls, keep("gone"));
            server().execute("DO SLEEP(0.03)");
            replies.forEach(reply ->
                    store.complete(hold(reply), new Completion(keep("done").outcome(), retention, Optional.empty())));
        });

        assertThat(server().number(ROWS + " WHERE handled_at > reserved_at AND expires_at - handled_at >= "
                        + retention.toMillis()))
                .isEqualTo(2);
    }

    @Test
    void duplicatesOnly_doNotLockTheEndOfTheTable() throws Exception {
        int[] keys = IntStream.rangeClosed(1, 20).toArray();
        server().inTransaction(() -> claimAll(store, keys));

        server().inTransaction(() -> {
            assertThat(claimAll(store, keys)).containsOnly(Succeeded.class);
            other.runs(() -> acquired(digest(99)));
        });
        assertThat(server().number(ROWS)).isEqualTo(21);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void keyInProgress_isWaitedForOnceAtMost_andTheSessionKeepsItsSettings(String driver) throws Exception {
        String waits = "SELECT `COUNT` FROM information_schema.INNODB_METRICS WHERE NAME = 'lock_row_lock_waits'";
        other.runs(() -> {
            server().userTransaction().begin();
            claimAll(store, 30, 35);
        });
        long before = server().number(waits);
        try (AgroalDataSource pool = JtaServer.isolatedPool(
                url(driver) + "&sessionVariables=innodb_lock_wait_timeout=77,wait_timeout=888",
                1,
                TransactionIsolation.UNDEFINED)) {
            SqlStore node = node(pool);

            server().inTransactionThatRollsBack(() -> assertThat(claimAll(node, 10, 20, 30, 40))
                    .containsExactly(Acquired.class, Acquired.class, InProgress.class));
            assertThat(node.acquire(reservation(digest(10)), KeyHint.NEW)).isInstanceOf(Acquired.class);

            assertThat(server().number(waits) - before).isEqualTo(database.isMySql() || driver.equals("mysql") ? 1 : 0);
            Sql settings = Sql.of(
                    Sql.Locks.SEVERAL,
                    "SELECT CONCAT_WS(' ', @@innodb_lock_wait_timeout, @@wait_timeout, @idempotent_wait_timeout)");
            server().inTransaction(() -> assertThat(node.database()
                            .<List<String>>inCallersTransaction(
                                    session -> session.find(settings, row -> row.getString(1), Parameters.NONE)))
                    .containsExactly("77 888"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"CHECK (HEX(digest) NOT LIKE '14%')", "UNIQUE (operation)"})
    void otherIntegrityErrors_areNoDuplicates(String constraint) throws Exception {
        server().execute("ALTER TABLE idempotency_reservation ADD CONSTRAINT other " + constraint);
        try {
            server().inTransactionThatRollsBack(() -> assertThat(claimAll(store, 0x10, 0x14, 0x18))
                    .endsWith(Acquisition.Refused.class)
                    .doesNotContain(Succeeded.class));
        } finally {
            server().execute("ALTER TABLE idempotency_reservation DROP CONSTRAINT other");
        }
    }
}
