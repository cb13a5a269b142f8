// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.postgresql;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import io.idempotent.internal.store.sql.AbstractSqlTest;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.SqlFixture;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Reservation;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The locks that claims take on PostgreSQL. */
@OnDatabases(TestDatabase.POSTGRESQL)
class PostgresLocksTest extends AbstractSqlTest {
    private static List<Reservation> calls(long count) {
        return Stream.generate(() -> reservation(anyDigest())).limit(count).toList();
    }

    private List<Acquisition> claimOnNewStore(List<Reservation> calls) {
        return new SqlStore(fixture.database(SqlFixture.LONG_TIMEOUTS)).claimAll(calls, keep("done"));
    }

    private long advisoryLocks() {
        return server().number("SELECT COUNT(*) FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()");
    }

    @Test
    void duplicates_holdNoLocks() throws Exception {
        List<Reservation> calls = calls(21);
        List<Reservation> completed = calls.subList(0, 20);
        server().inTransaction(() -> claimOnNewStore(completed));

        server().inTransaction(() -> {
            assertThat(completed)
                    .map(call -> store.claim(call, keep("done")))
                    .hasOnlyElementsOfType(Acquisition.Succeeded.class);
            assertThat(claimOnNewStore(calls)).hasSize(21).last().isInstanceOf(Acquisition.Acquired.class);
            assertThat(advisoryLocks()).isOne();
        });
    }

    /** Each store stands for a tenant's database on the same server. */
    @Test
    void batchBeyondTheNodesShare_isRejected_untilAnotherTransactionEnds() throws Exception {
        long share = server().number(
                        "SELECT current_setting('max_locks_per_transaction')::int * current_setting('max_connections')::int / 4");
        List<Reservation> completed = calls(share);
        server().inTransaction(() -> claimOnNewStore(completed));
        other.runs(() -> {
            server().userTransaction().begin();
            assertThat(claimOnNewStore(completed)).hasOnlyElementsOfType(Acquisition.Succeeded.class);
            assertThat(claimOnNewStore(calls(share))).hasOnlyElementsOfType(Acquisition.Acquired.class);
        });

        try (LogBook log = LogBook.open()) {
            server().inTransactionThatRollsBack(() -> {
                assertThat(claimOnNewStore(completed)).hasOnlyElementsOfType(Acquisition.Succeeded.class);
                assertThat(claimOnNewStore(calls(share))).singleElement().matches(Acquisition::isUnavailable);
                assertThat(advisoryLocks()).isZero();
            });
            assertThat(log.warnings())
                    .singleElement()
                    .asString()
                    .contains("IDEMPOTENT-412", "Raise max_locks_per_transaction");
        }
        other.runs(() -> server().userTransaction().rollback());
        server().inTransactionThatRollsBack(() ->
                assertThat(claimOnNewStore(calls(share))).hasOnlyElementsOfType(Acquisition.Acquired.class));
    }

    /** The claim has locked the row of a crashed call when the takeover arrives. */
    @Test
    void takeoverThatWaitsForAClaim_doesNotHoldTheLease() throws Exception {
        Hold crashed = acquired(anyDigest());
        renewed(crashed);
        fixture.end(crashed.digest());
        long id = Row.FencingToken.of(crashed).row();
        SqlStore waiting = new SqlStore(fixture.database(SqlFixture.LONG_TIMEOUTS));
        List<Future<Acquisition>> takeover = new ArrayList<>();

        server().inTransaction(() -> {
            server().number("SELECT id FROM idempotency_reservation WHERE id = ? FOR UPDATE", id);
            takeover.add(other.begins(() -> waiting.acquire(reservation(crashed.digest()))));
            Eventually.holds(
                    Duration.ofMinutes(1),
                    () -> server().number("SELECT COUNT(*) FROM pg_locks WHERE NOT granted") > 0);

            assertThat(server().number(
                                    "SELECT reservation_id FROM idempotency_lease WHERE reservation_id = ? FOR UPDATE NOWAIT",
                                    id))
                    .isEqualTo(id);
            assertThat(store.claim(reservation(crashed.digest()), keep("done")))
                    .isInstanceOf(Acquisition.Acquired.class);
        });

        assertThat(takeover.get(0).get()).isInstanceOf(Acquisition.Succeeded.class);
    }
}
