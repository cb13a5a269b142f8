// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.postgresql;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.idempotent.Recovery;
import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.internal.store.sql.Samples;
import io.idempotent.internal.store.sql.SqlFixture;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.admin.SqlAdmin;
import io.idempotent.internal.store.sql.schema.SqlBackend;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.SchemaMode;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.Page;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static io.idempotent.internal.store.sql.AbstractSqlTest.hold;
import static io.idempotent.internal.store.sql.AbstractSqlTest.renewal;
import static io.idempotent.internal.store.sql.AbstractSqlTest.reservation;
import static org.assertj.core.api.Assertions.assertThat;

/** The reservation table on PostgreSQL, partitioned as the manual says and in other ways. {@code SqlStoreTest} runs the contract on it. */
@Tag("slow")
public class PartitionsTest extends Samples {
    private final SqlFixture fixture = SqlFixture.start(TestDatabase.POSTGRESQL, 10);
    private final JtaServer server = fixture.server();
    private final List<Problem> warnings = new ArrayList<>();

    public static void partition(SqlFixture tables) {
        try {
            tables.server().execute(Page.source("docs/examples/cookbook/src/main/sql/partition.sql"));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    private List<String> problems(SchemaMode mode) {
        return SqlBackend.problems(fixture.database(SqlFixture.LONG_TIMEOUTS), mode, 1024, warnings::add);
    }

    @Test
    void script_keepsRecordsAndFencingTokens_andPassesStartup() throws Exception {
        SqlStore store = new SqlStore(fixture.database(SqlFixture.LONG_TIMEOUTS));
        Hold done = hold(store.acquire(reservation(anyDigest())));
        store.completeApart(done, keep("done"));
        Hold purged = hold(store.acquire(reservation(anyDigest())));
        fixture.end(purged.digest());
        assertThat(SqlAdmin.of(store).purge().run()).isOne();

        partition(fixture);

        Hold later = hold(store.acquire(reservation(purged.digest())));
        assertThat(later.fence().orElseThrow()).isGreaterThan(purged.fence().orElseThrow());
        assertThat(store.acquire(reservation(done.digest()))).isInstanceOf(Acquisition.Succeeded.class);
        assertThat(problems(SchemaMode.CREATE)).isEmpty();
        assertThat(warnings).isEmpty();
        fixture.end(done.digest());
        assertThat(SqlAdmin.of(store).purge().run()).isOne();
    }

    /** The server counts the scans of each partition. A generic plan selects the partition only when it runs. */
    @ParameterizedTest
    @CsvSource({
        "READ_COMMITTED, force_custom_plan",
        "READ_COMMITTED, force_generic_plan",
        "SERIALIZABLE, force_generic_plan"
    })
    void statementsOfACall_scanOnePartition(TransactionIsolation isolation, String plans) throws Exception {
        partition(fixture);
        try (AgroalDataSource pool =
                JtaServer.isolatedPool(server.url() + "&options=-c%20plan_cache_mode=" + plans, 1, isolation)) {
            SqlStore store = new SqlStore(fixture.database(pool, SqlFixture.LONG_TIMEOUTS));
            flushCounters(server.dataSource().getConnection());
            server.execute("SELECT pg_stat_reset()");

            endInEveryWay(store, anyDigest());

            flushCounters(pool.getConnection());
            assertThat(server.number("SELECT COUNT(*) FROM pg_stat_user_tables"
                            + " WHERE relname LIKE 'idempotency_reservation_%' AND seq_scan + idx_scan > 0"))
                    .isOne();
        }
    }

    private static void flushCounters(Connection connection) throws Exception {
        try (connection;
                Statement statement = connection.createStatement()) {
            statement.execute("SELECT pg_stat_force_next_flush()");
            statement.execute("SELECT 1");
        }
    }

    private void expire(Digest digest) {
        server.execute(
                "UPDATE idempotency_reservation SET lease_until = 0, expires_at = 0 WHERE digest = ?",
                digest.value().toArray());
        server.execute("UPDATE idempotency_lease SET lease_until = 0");
    }

    private void endInEveryWay(SqlStore store, Digest digest) throws Exception {
        Hold overtaken = hold(store.acquire(reservation(digest), KeyHint.NEW));
        assertThat(store.renew(List.of(renewal(overtaken)))).containsExactly(Renewal.Answer.CONFIRMED);
        expire(digest);
        Hold released = hold(store.acquire(reservation(digest), KeyHint.REPEATED));
        server.inTransactionThatRollsBack(
                () -> assertThat(store.complete(overtaken, keep("late"))).isEqualTo(Transition.NOT_OWNER));
        assertThat(store.release(overtaken)).isEqualTo(Transition.NOT_OWNER);
        assertThat(store.release(released)).isEqualTo(Transition.APPLIED);

        Hold revoked = hold(store.acquire(reservation(digest)));
        server.inTransaction(
                () -> assertThat(store.complete(revoked, keep("done"))).isEqualTo(Transition.APPLIED));
        assertThat(store.amendApart(revoked, Bytes.empty())).isEqualTo(Transition.APPLIED);
        assertThat(store.revoke(revoked)).isEqualTo(Transition.APPLIED);

        server.inTransaction(() -> {
            Hold claimed = hold(store.claim(reservation(digest), keep("gone")));
            assertThat(store.complete(claimed, keep("done"))).isEqualTo(Transition.APPLIED);
        });
        server.inTransaction(() -> assertThat(store.claimAll(List.of(reservation(digest)), keep("gone")))
                .singleElement()
                .isInstanceOf(Acquisition.Succeeded.class));
        server.inTransactionThatRollsBack(
                () -> assertThat(store.complete(overtaken, keep("later"))).isEqualTo(Transition.NOT_OWNER));
        expire(digest);

        Hold doubted = hold(store.acquire(
                reservation(digest, new Reservation.Origin(Optional.empty(), "operation", "key"), Recovery.RECONCILE)));
        assertThat(store.doubt(doubted, Doubt.FAILED, Duration.ZERO)).isEqualTo(Transition.APPLIED);
    }

    private void replaceTable(String partitionKey, String... statements) {
        server.execute("ALTER TABLE idempotency_reservation RENAME TO plain");
        server.execute("CREATE TABLE idempotency_reservation (LIKE plain INCLUDING DEFAULTS INCLUDING IDENTITY) "
                + partitionKey);
        server.execute("DROP TABLE plain");
        List.of(statements).forEach(server::execute);
    }

    @ParameterizedTest
    @EnumSource(SchemaMode.class)
    void partitionsByTime_failStartup(SchemaMode mode) {
        replaceTable(
                "PARTITION BY RANGE (expires_at)",
                "CREATE TABLE rest PARTITION OF idempotency_reservation DEFAULT",
                "CREATE UNIQUE INDEX ON idempotency_reservation (digest, expires_at)");

        assertThat(problems(mode)).singleElement().asString().contains("HASH (digest)");
    }

    @ParameterizedTest
    @EnumSource(SchemaMode.class)
    void missingPartition_failsStartup(SchemaMode mode) {
        partition(fixture);
        server.execute("DROP TABLE idempotency_reservation_3");

        assertThat(problems(mode)).singleElement().asString().contains("no partition for some keys");
    }

    @Test
    void uniqueIndexThatThePartitionsLack_failsStartup() {
        replaceTable(
                "PARTITION BY HASH (digest)",
                "CREATE TABLE whole PARTITION OF idempotency_reservation FOR VALUES WITH (MODULUS 1, REMAINDER 0)",
                "CREATE UNIQUE INDEX ON ONLY idempotency_reservation (digest)");

        assertThat(problems(SchemaMode.VALIDATE)).singleElement().asString().contains("unique");
    }

    /** The insert then reports no row, so a claim would take its own row for a duplicate's, and skip its method. */
    @Test
    void triggerThatRoutesRowsToAChildTable_failsStartup() {
        server.execute("""
                CREATE TABLE child (UNIQUE (digest)) INHERITS (idempotency_reservation);
                CREATE FUNCTION route() RETURNS trigger LANGUAGE plpgsql
                  AS 'BEGIN INSERT INTO child SELECT NEW.* ON CONFLICT DO NOTHING; RETURN NULL; END';
                CREATE TRIGGER route BEFORE INSERT ON idempotency_reservation FOR EACH ROW EXECUTE FUNCTION route()""");

        assertThat(problems(SchemaMode.VALIDATE)).singleElement().asString().contains("trigger");
    }

    @Test
    void partitionsWithoutAnIndexOnTheId_onlyWarn() {
        replaceTable(
                "PARTITION BY RANGE (digest)",
                "CREATE TABLE low PARTITION OF idempotency_reservation FOR VALUES FROM (MINVALUE) TO ('\\x80')",
                "CREATE TABLE high PARTITION OF idempotency_reservation FOR VALUES FROM ('\\x80') TO (MAXVALUE)",
                "CREATE UNIQUE INDEX ON idempotency_reservation (digest)");

        assertThat(problems(SchemaMode.CREATE)).isEmpty();
        assertThat(warnings).extracting(Problem::id).containsExactly("653");
    }
}
