// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TimeZone;
import java.util.concurrent.Future;

import io.agroal.api.AgroalDataSource;
import io.idempotent.Recovery;
import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.internal.store.sql.Row.FencingToken;
import io.idempotent.internal.store.sql.StatementDialect.Fault;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@OnDatabases
class SqlAcquisitionTest extends AbstractSqlTest {

    @Test
    void keysThatACollationWouldMerge_areFourRows() throws Exception {
        for (String key : List.of("abc", "ABC", "abc ", "ab\u00e7")) {
            Digest digest = sha256(key);
            assertThat(store.acquire(
                            reservation(digest, new Reservation.Origin(Optional.of("t"), "keys", key)), KeyHint.NEW))
                    .isInstanceOf(Acquisition.Acquired.class);
        }
        assertThat(server().number("SELECT COUNT(*) FROM idempotency_reservation WHERE operation = 'keys'"))
                .isEqualTo(4);
    }

    @Test
    void noTenant_isNoTenantsName() {
        List<Optional<String>> tenants = List.of(
                Optional.empty(),
                Optional.of(Row.tenant(Optional.empty()).value()),
                Optional.of(""),
                Optional.of("acme"),
                Optional.of("ACME"));

        tenants.forEach(tenant ->
                store.acquire(reservation(anyDigest(), new Reservation.Origin(tenant, "tenants", "key")), KeyHint.NEW));

        assertThat(server().number("SELECT COUNT(DISTINCT tenant_id) FROM idempotency_reservation WHERE operation"
                        + " = 'tenants'"))
                .isEqualTo(tenants.size());
    }

    @Test
    void expiredKey_isNotReserved() {
        fixture.clear();
        Reservation late = until(anyDigest(), databaseTime().minusMillis(1));

        assertThat(store.acquire(late, KeyHint.NEW)).isEqualTo(Acquisition.Refused.EXPIRED);
        assertThat(server().number("SELECT COUNT(*) FROM idempotency_reservation WHERE operation = 'tokens'"))
                .isZero();
    }

    @Test
    void expiredKey_isNotTakenOver() {
        Digest digest = anyDigest();
        Hold first = hold(store.acquire(until(digest, databaseTime().plusSeconds(60)), KeyHint.NEW));
        store.release(first);

        assertThat(store.acquire(until(digest, databaseTime().minusMillis(1)), KeyHint.NEW))
                .isEqualTo(Acquisition.Refused.EXPIRED);
        assertThat(store.acquire(until(digest, databaseTime().plusSeconds(60)), KeyHint.NEW))
                .isInstanceOf(Acquisition.Acquired.class);
    }

    @Test
    void expiredKey_isReplayedIfItWasUsed() {
        Digest digest = anyDigest();
        Hold first = hold(store.acquire(until(digest, databaseTime().plusSeconds(60)), KeyHint.NEW));
        store.completeApart(first, keep("done"));

        assertThat(store.acquire(until(digest, databaseTime().minusMillis(1)), KeyHint.NEW))
                .isInstanceOf(Acquisition.Succeeded.class);
    }

    /** The record must outlive the token even if the retention was computed with a wrong clock. */
    @Test
    void usedKey_isKnownForLongerThanItIsValid() {
        fixture.clear();
        Instant end = databaseTime().plus(Duration.ofDays(30));
        Hold first = hold(store.acquire(until(anyDigest(), end), KeyHint.NEW));
        store.completeApart(first, keep("done"));

        assertThat(server().number("SELECT MIN(expires_at) FROM idempotency_reservation WHERE operation = 'tokens'"))
                .isGreaterThan(end.toEpochMilli());
    }

    private Instant databaseTime() {
        hold(store.acquire(
                reservation(anyDigest(), new Reservation.Origin(Optional.empty(), "clock", "key")), KeyHint.NEW));
        return Instant.ofEpochMilli(
                server().number("SELECT MAX(reserved_at) FROM idempotency_reservation WHERE operation = 'clock'"));
    }

    private static Reservation until(Digest digest, Instant end) {
        return new Reservation(
                digest,
                fingerprint(1),
                Owner.fresh(),
                LEASE,
                RETENTION,
                new Reservation.Origin(Optional.empty(), "tokens", "key"),
                Recovery.UNSPECIFIED,
                Optional.of(end));
    }

    @Test
    void longOriginsAreCut_andTextThatDatabasesRejectIsReplaced() {
        String awkward = "\u0000\ud83d" + "\ud83d\ude00".repeat(400);

        assertThat(store.acquire(
                        reservation(anyDigest(), new Reservation.Origin(Optional.of(awkward), "o" + awkward, awkward)),
                        KeyHint.NEW))
                .isInstanceOf(Acquisition.Acquired.class);
    }

    @Test
    void aSecondRowForADigest_isRejectedByTheConstraint() {
        Hold hold = acquired(anyDigest());

        assertThatThrownBy(() -> insertRow(hold.digest(), "=t"))
                .rootCause()
                .satisfies(error -> assertThat(
                                fixture.database(SqlFixture.LONG_TIMEOUTS).fault(error))
                        .isEqualTo(Fault.DUPLICATE));
    }

    @Test
    void aNullTenant_isRejectedByTheTable() {
        assertThatThrownBy(() -> insertRow(anyDigest(), null))
                .rootCause()
                .message()
                .containsIgnoringCase("tenant_id");
    }

    @Test
    void otherIntegrityErrors_areNeitherDuplicateNorAcquired() {
        assertUnavailableUnder("ADD CONSTRAINT ck_other CHECK (operation <> 'operation')", "DROP CONSTRAINT ck_other");
        acquired(anyDigest());
        assertUnavailableUnder("ADD CONSTRAINT uk_other UNIQUE (operation)", "DROP CONSTRAINT uk_other");
        fixture.clear();
        assertUnavailableUnder(
                server().database().retype("operation", "VARCHAR(3)"),
                server().database().retype("operation", "VARCHAR(255)"));
    }

    private void assertUnavailableUnder(String change, String undo) {
        fixture.clear();
        if (change.contains("UNIQUE")) {
            acquired(anyDigest());
        }
        server().execute("ALTER TABLE idempotency_reservation " + change);
        try {
            Acquisition reply = ask(anyDigest());
            assertThat(reply).matches(Acquisition::isUnavailable);
            assertThat(((Acquisition.Refused) reply).cause().orElseThrow())
                    .isInstanceOf(RedactedSqlError.class)
                    .hasMessageNotContaining("operation")
                    .hasNoCause();
        } finally {
            server().execute("ALTER TABLE idempotency_reservation " + undo);
        }
    }

    @Test
    void anInsertUnderWay_isInProgressWithinTheTimeout() throws Exception {
        Digest digest = anyDigest();
        other.runs(() -> {
            server().userTransaction().begin();
            insertRow(digest, "=t");
        });

        assertThat(timed(() -> assertThat(ask(digest)).isEqualTo(new Acquisition.InProgress(LEASE))))
                .isLessThan(fixture.statementTimeout());

        other.runs(() -> server().userTransaction().rollback());
        acquired(digest);
    }

    @Test
    void duplicatesThatMeetALockedRow_holdUpNoOtherKey() throws Exception {
        Hold hold = acquired(anyDigest());
        other.runs(() -> {
            server().userTransaction().begin();
            store.complete(hold, keep("undecided"));
        });
        SqlStore patient = new SqlStore(fixture.database(SqlFixture.LONG_TIMEOUTS));
        try (OtherThread duplicate = new OtherThread()) {
            Future<Acquisition> reply =
                    duplicate.begins(() -> patient.acquire(reservation(hold.digest()), KeyHint.NEW));

            for (int key = 0; key < 50; key++) {
                acquired(anyDigest());
            }

            other.runs(() -> server().userTransaction().commit());
            assertThat(reply.get()).isNotInstanceOf(Acquisition.Acquired.class);
        }
    }

    @Test
    void readingFirst_doesNotWaitForALockedRow() throws Exception {
        Hold hold = acquired(anyDigest());
        byte[] digest = hold.digest().value().toArray();
        server().execute(
                        "UPDATE idempotency_reservation SET lease_until = lease_until - 1000 WHERE digest = ?", digest);
        other.runs(() -> {
            server().userTransaction().begin();
            server().execute("SELECT * FROM idempotency_reservation WHERE digest = ? FOR UPDATE", digest);
        });

        Acquisition reply = store.acquire(reservation(hold.digest()), KeyHint.REPEATED);

        assertThat(((Acquisition.InProgress) reply).remainingLease())
                .as("read from the row; who waited for the lock knows no more than that the lease is not over")
                .isLessThan(LEASE);
        other.runs(() -> server().userTransaction().rollback());
    }

    @Test
    void aReservationInsideATransaction_survivesItsRollback() throws Exception {
        Digest digest = anyDigest();

        server().inTransactionThatRollsBack(() -> acquired(digest));

        assertThat(ask(digest)).isInstanceOf(Acquisition.InProgress.class);
    }

    @Test
    void aSpentRow_isReplacedByOneWithHigherFencingTokens() {
        Hold hold = acquired(anyDigest());
        server().execute(
                        "UPDATE idempotency_reservation SET attempt = ? WHERE digest = ?",
                        FencingToken.MAX_ATTEMPT,
                        hold.digest().value().toArray());
        assertThat(ask(hold.digest())).isInstanceOf(Acquisition.InProgress.class);
        fixture.end(hold.digest());

        Hold next = acquired(hold.digest());

        assertThat(FencingToken.of(next).row())
                .isGreaterThan(FencingToken.of(hold).row());
        assertThat(next.fence().getAsLong())
                .isGreaterThan(new FencingToken(FencingToken.of(hold).row(), FencingToken.MAX_ATTEMPT).number());
    }

    @Test
    void aStateOfALaterVersion_isUnavailable() {
        Hold hold = acquired(anyDigest());
        server().execute(
                        "UPDATE idempotency_reservation SET state = 'Z' WHERE digest = ?",
                        hold.digest().value().toArray());

        assertThat(ask(hold.digest())).matches(Acquisition::isUnavailable);
    }

    /**
     * If an insert is rejected as a duplicate but no row is ever found, another unique constraint may be the cause.
     * Except on PostgreSQL, the store then reports that it is unavailable.
     */
    @Test
    void aRowThatIsPurgedAllTheTime_endsInAResult() {
        SqlStore blind = fixture.broken(
                SqlStatement.READ_WITHOUT_LEASE, SqlStatement.READ_WITHOUT_LEASE.template() + " AND 1 = 0");
        Hold hold = acquired(anyDigest());

        Acquisition reply = blind.acquire(reservation(hold.digest()), KeyHint.NEW);

        if (database == TestDatabase.POSTGRESQL) {
            assertThat(reply).isEqualTo(new Acquisition.InProgress(Duration.ZERO));
        } else {
            assertThat(reply).matches(Acquisition::isUnavailable);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Asia/Shanghai", "America/St_Johns"})
    void zonesOfProcesses_changeNoDecision(String zone) {
        Hold hold = acquired(anyDigest());
        Hold ended = acquired(anyDigest());
        fixture.end(ended.digest());
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone(zone));
        try (AgroalDataSource elsewhere = JtaServer.pool(server().database().inZone(server().url(), zone), 5)) {
            SqlStore there = new SqlStore(fixture.database(elsewhere, SqlFixture.LONG_TIMEOUTS));

            Acquisition reply = there.acquire(reservation(hold.digest()), KeyHint.NEW);
            assertThat(((Acquisition.InProgress) reply).remainingLease()).isBetween(LEASE.minusSeconds(20), LEASE);
            Hold taken = hold(there.acquire(reservation(ended.digest()), KeyHint.NEW));
            assertThat(((Acquisition.InProgress) ask(taken.digest())).remainingLease())
                    .isBetween(LEASE.minusSeconds(20), LEASE);
        } finally {
            TimeZone.setDefault(before);
        }
    }

    private void insertRow(Digest digest, String tenant) {
        server().execute(
                        "INSERT INTO idempotency_reservation (digest, tenant_id, operation, key_text, state, owner,"
                                + " fingerprint, attempt, reserved_at, lease_until, expires_at, recovery)"
                                + " VALUES (?, ?, 'o', 'k', 'P', ?, ?, 1, 0, 0, 0, 'A')",
                        digest.value().toArray(),
                        tenant,
                        new byte[16],
                        new byte[16]);
    }

    private static Digest sha256(String key) throws Exception {
        return new Digest(Bytes.of(MessageDigest.getInstance("SHA-256").digest(key.getBytes(StandardCharsets.UTF_8))));
    }
}
