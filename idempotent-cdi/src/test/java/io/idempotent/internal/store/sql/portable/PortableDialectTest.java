// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.portable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.idempotent.DocumentNumbers;
import io.idempotent.Recovery;
import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.internal.store.sql.AbstractSqlTest;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.SqlFixture;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.admin.SqlAdmin;
import io.idempotent.internal.store.sql.schema.FeatureProbes;
import io.idempotent.internal.store.sql.schema.HomeSchema;
import io.idempotent.internal.store.sql.schema.Schema;
import io.idempotent.internal.store.sql.schema.SqlBackend;
import io.idempotent.internal.support.settings.SchemaMode;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Tests the behaviour in which the portable dialect differs from the others. */
@OnDatabases({TestDatabase.DERBY, TestDatabase.HSQLDB, TestDatabase.H2_ORACLE})
class PortableDialectTest extends AbstractSqlTest {

    private static Reservation token(Digest digest, Instant usableUntil) {
        return new Reservation(
                digest,
                fingerprint(1),
                Owner.fresh(),
                LEASE,
                Duration.ofMinutes(1),
                new Reservation.Origin(Optional.empty(), "operation", ""),
                Recovery.UNSPECIFIED,
                Optional.of(usableUntil));
    }

    private long column(String name, Digest digest) {
        return server().number(
                        "SELECT " + name + " FROM idempotency_reservation WHERE digest = ?",
                        digest.value().toArray());
    }

    private Acquisition claim(Digest digest) {
        return store.claim(reservation(digest), keep("gone"));
    }

    /** Ten minutes are less than any time zone's offset from UTC, so a clock in local time would fail this test. */
    @Test
    void token_expiresByUtc_andItsRecordOutlivesIt() throws Exception {
        SqlDatabase tables = fixture.database(SqlFixture.LONG_TIMEOUTS);
        new FeatureProbes(tables).findEncoding(); // the key's text is empty
        SqlStore store = new SqlStore(tables);
        Instant soon = Instant.now().plus(Duration.ofMinutes(10));
        Digest digest = anyDigest();

        assertThat(store.acquire(token(digest, soon.minus(Duration.ofMinutes(20))), KeyHint.NEW))
                .isEqualTo(Acquisition.Refused.EXPIRED);
        store.release(hold(store.acquire(token(digest, soon), KeyHint.NEW)));
        store.completeApart(
                hold(store.acquire(token(digest, soon), KeyHint.NEW)),
                Completion.keep(Bytes.empty(), LEASE, Optional.empty()));

        assertThat(column("expires_at", digest))
                .isEqualTo(soon.plus(Duration.ofHours(1)).toEpochMilli());
        assertThat(store.acquire(token(digest, Instant.EPOCH), KeyHint.NEW)).isInstanceOf(Acquisition.Succeeded.class);
    }

    @Test
    void largeResult_isReplayed() {
        Hold hold = acquired(anyDigest());
        Completion large = keep("x".repeat(2 << 20));

        assertThat(store.completeApart(hold, large)).isEqualTo(Transition.APPLIED);

        assertThat(((Acquisition.Succeeded) ask(hold.digest())).outcome())
                .isEqualTo(large.outcome().orElseThrow());
    }

    @Test
    void documentNumbers_followEachOther() {
        DocumentNumbers numbers = SqlAdmin.of(store).numbers(Optional::empty, 2);

        assertThat(List.of(numbers.next("invoice"), numbers.next("invoice"), numbers.next("invoice")))
                .containsExactly(1L, 2L, 3L);
    }

    /** On Derby each plain read that came across the claim's row would wait for it. */
    @Test
    void openClaim_delaysNeitherOtherKeysNorBackgroundWork() throws Exception {
        fixture.clear();
        Hold running = acquired(anyDigest());
        Hold old = acquired(anyDigest());
        renewed(old);
        store.completeApart(old, keep("done"));
        fixture.end(old.digest());
        other.runs(() -> {
            server().userTransaction().begin();
            hold(claim(anyDigest()));
        });

        assertThat(List.of(renewed(running), renewed(running))).containsOnly(Renewal.Answer.CONFIRMED);
        assertThat(SqlAdmin.of(store).purge().run()).as("the row and its lease").isEqualTo(2);
        assertThat(SqlAdmin.of(store).doubts().operations()).isEmpty();
        assertThat(SqlAdmin.of(store).operationNames().recentExcept(Set.of())).hasSize(1);
        server().inTransaction(() -> assertThat(store.complete(hold(claim(anyDigest())), keep("done")))
                .isEqualTo(Transition.APPLIED));
    }

    @Test
    void tablesWithoutTheColumnsOfMigration2_work_andTheWarningNamesAScriptThatExists() throws Exception {
        try (SqlFixture older = SqlFixture.start(database, 10)) {
            older.server().execute("ALTER TABLE idempotency_reservation DROP COLUMN fingerprint_by_name");
            older.server().execute("ALTER TABLE idempotency_reservation DROP COLUMN of_method");
            SqlDatabase tables = older.database(SqlFixture.LONG_TIMEOUTS);
            StringBuilder warnings = new StringBuilder();

            assertThat(new Schema(tables, 0, 0, warnings::append).apply(SchemaMode.CREATE))
                    .isEmpty();

            assertThat(warnings)
                    .contains(tables.dialect().name() + "/schema.sql")
                    .doesNotContain("migration-2.sql");
            SqlStore node = new SqlStore(tables);
            Hold hold = hold(node.acquire(reservation(anyDigest()), KeyHint.NEW));
            node.completeApart(hold, keep("done"));
            assertThat(node.acquire(reservation(hold.digest()), KeyHint.NEW)).isInstanceOf(Acquisition.Succeeded.class);
        }
    }

    /** On Derby, the library reads the clock through an SQL function that must be in the same schema. */
    @Test
    void tablesInAnotherSchema_areCreatedOnce_andUsed() throws Exception {
        assumeTrue(server().url().contains(":mem"), "on a server, schemas are created in other ways");
        try (JtaServer empty = JtaServer.start(database, 10)) {
            empty.execute("CREATE SCHEMA tenant");
            SqlDatabase tables = fixture.database(empty.dataSource(), SqlFixture.LONG_TIMEOUTS);
            new HomeSchema(tables.dialect(), Optional.of("tenant"), true, any -> {}).applyTo(tables);

            assertThat(SqlFixture.schemaOf(tables).apply(SchemaMode.CREATE)).isEmpty();
            assertThat(SqlFixture.schemaOf(tables).apply(SchemaMode.CREATE)).isEmpty();
            SqlStore node = new SqlStore(tables);
            Hold hold = hold(node.acquire(reservation(anyDigest()), KeyHint.NEW));

            assertThat(node.renew(List.of(renewal(hold)))).containsExactly(Renewal.Answer.CONFIRMED);
            assertThat(node.release(hold)).isEqualTo(Transition.APPLIED);
            hold(node.acquire(reservation(hold.digest()), KeyHint.NEW));
            assertThat(empty.number("SELECT attempt FROM tenant.idempotency_reservation"))
                    .isEqualTo(2);
        }
    }

    @Test
    void anotherIsolationLevel_failsStartup() {
        try (AgroalDataSource pool = JtaServer.isolatedPool(server().url(), 4, TransactionIsolation.SERIALIZABLE)) {
            assertThat(SqlBackend.problems(
                            fixture.database(pool, SqlFixture.LONG_TIMEOUTS), SchemaMode.VALIDATE, 1024, any -> {}))
                    .singleElement()
                    .asString()
                    .contains("READ COMMITTED");
        }
    }

    /** Whether the second claim comes before or after the end of the first one's transaction, it gets the same reply. */
    @Test
    void claimOfAKeyThatIsCommittedOrRolledBackMeanwhile_isReplayedOrAcquired() throws Exception {
        SqlStore patient = new SqlStore(fixture.database(SqlFixture.LONG_TIMEOUTS));
        for (boolean commits : List.of(true, false)) {
            Digest digest = anyDigest();
            other.runs(() -> server().userTransaction().begin());
            server().userTransaction().begin();
            hold(claim(digest));

            Future<Acquisition> second = other.begins(() -> patient.claim(reservation(digest), keep("gone")));
            if (commits) {
                server().userTransaction().commit();
            } else {
                server().userTransaction().rollback();
            }

            assertThat(second.get()).isInstanceOf(commits ? Acquisition.Succeeded.class : Acquisition.Acquired.class);
            other.runs(() -> server().userTransaction().rollback());
        }
    }

    @Test
    @Tag("nightly")
    void reservationOfAClaimedKey_isInProgress() throws Exception {
        Digest digest = anyDigest();
        other.runs(() -> {
            server().userTransaction().begin();
            hold(claim(digest));
        });

        assertThat(ask(digest)).isInstanceOf(Acquisition.InProgress.class);
    }

    @Test
    @Tag("nightly")
    void claimOfAReleasedKeyThatAnotherTransactionHasClaimed_isInProgress_unlessItsTransactionIsLost()
            throws Exception {
        Digest digest = anyDigest();
        store.release(acquired(digest));
        other.runs(() -> {
            server().userTransaction().begin();
            hold(claim(digest));
        });

        server().inTransactionThatRollsBack(() -> assertThat(claim(digest))
                .matches(
                        database == TestDatabase.DERBY
                                ? Acquisition::isUnavailable
                                : Acquisition.InProgress.class::isInstance));
    }

    /** The reply "in progress" would make a job skip a run that no other call performs. */
    @Test
    @Tag("nightly")
    void timedOutInsert_isNotInProgress_ifOtherKeysCannotBeWrittenEither() throws Exception {
        try (SqlFixture stalled = SqlFixture.start(database, 10)) {
            // Makes each insert wait for the first one.
            stalled.server().execute("ALTER TABLE idempotency_reservation ADD CONSTRAINT one_row UNIQUE (attempt)");
            SqlStore node = new SqlStore(stalled.database(SqlFixture.SHORT_TIMEOUTS));
            other.runs(() -> {
                server().userTransaction().begin();
                stalled.insertOpenly(anyDigest());
            });

            assertThat(node.acquire(reservation(anyDigest()), KeyHint.NEW)).matches(Acquisition::isUnavailable);
            server().inTransactionThatRollsBack(() -> assertThat(node.claim(reservation(anyDigest()), keep("gone")))
                    .matches(Acquisition::isUnavailable));
            other.runs(() -> server().userTransaction().rollback());
        }
    }
}
