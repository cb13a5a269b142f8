// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

import io.agroal.api.AgroalDataSource;
import io.idempotent.internal.store.sql.Row.FencingToken;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OnDatabases;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@OnDatabases
public class RenewalTest extends AbstractSqlTest {
    private static final String LOCK =
            "UPDATE idempotency_lease SET lease_until = lease_until + 1 WHERE reservation_id = ?";

    @Test
    void aLockedLeaseRow_isUnknown_andTheOthersAreConfirmed() throws Exception {
        List<Hold> holds = List.of(acquired(anyDigest()), acquired(anyDigest()), acquired(anyDigest()));
        holds.forEach(this::renewed);
        other.runs(() -> {
            server().userTransaction().begin();
            server().execute(LOCK, row(holds.get(1)));
        });

        assertThat(store.renew(holds.stream().map(AbstractSqlTest::renewal).toList()))
                .containsExactly(Renewal.Answer.CONFIRMED, Renewal.Answer.UNKNOWN, Renewal.Answer.CONFIRMED);

        other.runs(() -> server().userTransaction().rollback());
        assertThat(renewed(holds.get(1))).isEqualTo(Renewal.Answer.CONFIRMED);
    }

    @Test
    void uncommittedLeaseRow_isUnknown_andTheOthersAreConfirmed() throws Exception {
        List<Hold> holds = List.of(acquired(anyDigest()), acquired(anyDigest()));
        other.runs(() -> {
            server().userTransaction().begin();
            insertLease(holds.get(0), 0);
        });

        assertThat(store.renew(holds.stream().map(AbstractSqlTest::renewal).toList()))
                .containsExactly(Renewal.Answer.UNKNOWN, Renewal.Answer.CONFIRMED);

        other.runs(() -> server().userTransaction().rollback());
    }

    @Test
    void moreThanABatch_isReturnedInOrder() {
        Hold released = acquired(anyDigest());
        store.release(released);
        List<Integer> live = List.of(0, 700, 999, 1000, 1400);
        List<Renewal> renewals = new ArrayList<>();
        List<Renewal.Answer> expected = new ArrayList<>();
        for (int place = 0; place < 1500; place++) {
            Hold lost = new Hold(released.digest(), released.fingerprint(), Owner.fresh(), released.fence());
            renewals.add(renewal(live.contains(place) ? acquired(anyDigest()) : lost));
            expected.add(live.contains(place) ? Renewal.Answer.CONFIRMED : Renewal.Answer.LOST);
        }

        assertThat(store.renew(renewals)).isEqualTo(expected);
    }

    @Test
    void leasesOfDifferentLengths_areEachStored() {
        Hold shorter = acquired(anyDigest());
        Hold longer = acquired(anyDigest());
        for (int time = 0; time < 2; time++) {
            store.renew(
                    List.of(new Renewal(shorter, LEASE.multipliedBy(2)), new Renewal(longer, LEASE.multipliedBy(9))));
        }

        assertThat(remaining(shorter)).isBetween(LEASE, LEASE.multipliedBy(2));
        assertThat(remaining(longer)).isBetween(LEASE.multipliedBy(8), LEASE.multipliedBy(9));
    }

    @Test
    void takeover_waitsForARenewalUnderWay_andSeesIt() throws Exception {
        Hold hold = acquired(anyDigest());
        renewed(hold);
        fixture.end(hold.digest());
        other.runs(() -> {
            server().userTransaction().begin();
            server().execute(
                            "UPDATE idempotency_lease SET lease_until = 9999999999999 WHERE reservation_id = ?",
                            row(hold));
        });

        SqlStore patient = new SqlStore(fixture.database(SqlFixture.LONG_TIMEOUTS));
        Future<Acquisition> reply = new Caller().asks(patient, hold);
        other.runs(() -> server().userTransaction().commit());

        assertThat(reply.get()).isInstanceOf(Acquisition.InProgress.class);
        assertThat(renewed(hold)).isEqualTo(Renewal.Answer.CONFIRMED);
    }

    /** Such a renewal is confirmed only after the lease has expired, so the former owner treats the lease as lost. */
    @Test
    void aFirstRenewalThatATakeoverDoesNotSee_countsForNothing() throws Exception {
        Hold former = acquired(anyDigest());
        fixture.end(former.digest());
        Hold present = acquired(former.digest());
        insertLease(former, 9_999_999_999_999L);

        assertThat(renewed(former)).isEqualTo(Renewal.Answer.LOST);
        assertThat(remaining(present)).isLessThanOrEqualTo(LEASE);
        fixture.end(present.digest());
        server().execute(
                        "UPDATE idempotency_lease SET lease_until = 9999999999999 WHERE reservation_id = ?",
                        row(present));
        acquired(present.digest());
    }

    @Test
    void aFormerOwnersLeaseRow_isReplacedByTheFirstRenewal() throws Exception {
        Hold former = acquired(anyDigest());
        fixture.end(former.digest());
        Hold present = acquired(former.digest());
        insertLease(former, 0);

        assertThat(store.renew(List.of(new Renewal(present, LEASE.multipliedBy(5)))))
                .containsExactly(Renewal.Answer.CONFIRMED);

        assertThat(remaining(present)).isGreaterThan(LEASE.multipliedBy(4));
        assertThat(server().number("SELECT COUNT(*) FROM idempotency_lease WHERE reservation_id = ?", row(present)))
                .isOne();
    }

    @Test
    void takeover_leavesNoLeaseRow() {
        Hold former = acquired(anyDigest());
        renewed(former);
        fixture.end(former.digest());

        Hold present = acquired(former.digest());

        assertThat(server().number("SELECT COUNT(*) FROM idempotency_lease WHERE reservation_id = ?", row(present)))
                .isZero();
    }

    @Test
    void aShortAttempt_costsNoLeaseRow() {
        long before = server().number("SELECT COUNT(*) FROM idempotency_lease");
        store.completeApart(acquired(anyDigest()), keep("done"));

        assertThat(server().number("SELECT COUNT(*) FROM idempotency_lease")).isEqualTo(before);
    }

    @Test
    void databaseDown_renewalsAreUnknown() {
        Hold hold = acquired(anyDigest());
        AgroalDataSource closed = JtaServer.pool(server().url(), 1);
        closed.close();
        SqlStore away = new SqlStore(fixture.database(closed, SqlFixture.SHORT_TIMEOUTS));

        assertThat(away.renew(List.of(renewal(hold), renewal(hold))))
                .containsOnly(Renewal.Answer.UNKNOWN)
                .hasSize(2);
    }

    private Duration remaining(Hold hold) {
        return ((Acquisition.InProgress) ask(hold.digest())).remainingLease();
    }

    private void insertLease(Hold hold, long until) {
        server().execute(
                        "INSERT INTO idempotency_lease VALUES (?, ?, ?)",
                        row(hold),
                        Row.owner(hold.owner()).toArray(),
                        until);
    }

    private static long row(Hold hold) {
        return FencingToken.of(hold).row();
    }

    /** Acquires a key on a third thread, and returns as soon as that thread has started. */
    private static final class Caller {
        Future<Acquisition> asks(SqlStore store, Hold hold) throws Exception {
            CountDownLatch asking = new CountDownLatch(1);
            FutureTask<Acquisition> task = new FutureTask<>(() -> {
                asking.countDown();
                return store.acquire(reservation(hold.digest()));
            });
            new Thread(task).start();
            asking.await();
            return task;
        }
    }
}
