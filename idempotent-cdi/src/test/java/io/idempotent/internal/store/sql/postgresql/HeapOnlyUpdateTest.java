// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.postgresql;

import java.time.Duration;
import java.util.Optional;

import io.idempotent.Recovery;
import io.idempotent.internal.store.sql.AbstractSqlTest;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.SqlFixture;
import io.idempotent.internal.store.sql.schema.Schema;
import io.idempotent.internal.support.settings.SchemaMode;
import io.idempotent.internal.value.outcome.KeySecret;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.OptionalMigration;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests what a completion writes on PostgreSQL, using the statistics counters of its transaction. */
@OnDatabases(TestDatabase.POSTGRESQL)
class HeapOnlyUpdateTest extends AbstractSqlTest {
    private static final Reservation.Origin ORIGIN = new Reservation.Origin(Optional.empty(), "charge", "key");
    private static final String PRESENT = "SELECT CAST(FLOOR(date_part('epoch', clock_timestamp()) * 1000) AS BIGINT)";

    private long counted(String counter) {
        return server().number("SELECT " + counter
                + " FROM pg_stat_xact_user_tables WHERE relid = 'idempotency_reservation'::regclass");
    }

    private boolean isHeapOnly(Hold hold, Completion completion) {
        long updates = counted("n_tup_upd");
        long heapOnly = counted("n_tup_hot_upd");
        assertThat(store.complete(hold, completion)).isEqualTo(Transition.APPLIED);
        assertThat(counted("n_tup_upd")).isEqualTo(updates + 1);
        return counted("n_tup_hot_upd") > heapOnly;
    }

    private Hold claimed() {
        return hold(store.claim(reservation(anyDigest()), keep("presumed")));
    }

    @Test
    void completionOfAClaim_isHeapOnly_andThatOfAReservationAfterMigration3() throws Exception {
        OptionalMigration.withoutAny(server().url());
        Hold before = acquired(anyDigest());
        Hold after = acquired(anyDigest());
        server().inTransaction(() -> {
            assertThat(isHeapOnly(claimed(), keep("result"))).isTrue();
            assertThat(isHeapOnly(before, keep("result"))).isFalse();
        });

        OptionalMigration.INDEXES.run(server().url());

        server().inTransaction(() -> {
            assertThat(isHeapOnly(claimed(), keep("result"))).isTrue();
            assertThat(isHeapOnly(after, keep("result"))).isTrue();
        });
    }

    /**
     * The expiry is not compared with {@code handled_at}, because PostgreSQL reads its clock anew for that column, and
     * may by then have reached the next millisecond.
     */
    @Test
    void completionAfterTheMargin_isRetainedForItsWholeRetention() throws Exception {
        Hold slow = acquired(anyDigest());
        long id = Row.FencingToken.of(slow).row();
        server().execute(
                        "UPDATE idempotency_reservation SET expires_at = expires_at - ? WHERE id = ?",
                        Duration.ofMinutes(5).toMillis(),
                        id);
        String expiry = "SELECT expires_at FROM idempotency_reservation WHERE id = ?";

        server().inTransaction(() -> {
            long endOfMethod = server().number(PRESENT);
            long endOfRetention = endOfMethod + RETENTION.toMillis();
            assertThat(server().number(expiry, id)).isLessThan(endOfRetention);

            store.complete(slow, keep("result"));

            assertThat(server().number(expiry, id)).isGreaterThanOrEqualTo(endOfRetention);
        });
    }

    /** Else each scan for expired leases would read all completed calls of such operations. */
    @Test
    void completedCallThatMayNotRunAgain_leavesTheRangeOfExpiredLeases() throws Exception {
        Hold inTransaction = hold(store.acquire(reservation(anyDigest(), ORIGIN, Recovery.RECONCILE)));
        Hold apart = hold(store.acquire(reservation(anyDigest(), ORIGIN, Recovery.RECONCILE)));

        server().inTransaction(() -> store.complete(inTransaction, keep("result")));
        store.completeApart(apart, keep("result"));

        assertThat(server().number(
                                "SELECT COUNT(*) FROM idempotency_reservation WHERE recovery = 'D' AND state = 'S'"
                                        + " AND lease_until >= reserved_at + ?",
                                RETENTION.toMillis()))
                .isEqualTo(2);
    }

    @Test
    void encryptedRecords_leaveTheRangeOfExpiredLeases_untilMigration7TakesThemOutOfItsIndex() throws Exception {
        Schema schema = SqlFixture.schemaOf(store.database());
        OptionalMigration.withoutAny(server().url());
        OptionalMigration.INDEXES.run(server().url());
        assertThat(schema.apply(SchemaMode.CREATE)).isEmpty();
        Hold before = hold(store.acquire(encrypted()));
        server().inTransaction(() -> {
            assertThat(isHeapOnly(before, keep("result"))).isFalse();
            hold(store.claim(encrypted(), keep("presumed")));
        });
        assertThat(server().number(
                                "SELECT COUNT(*) FROM idempotency_reservation WHERE recovery = 'K' AND lease_until >= reserved_at + ?",
                                RETENTION.toMillis()))
                .isEqualTo(2);

        OptionalMigration.LEASE_INDEX.run(server().url());
        OptionalMigration.LEASE_INDEX.run(server().url());
        assertThat(schema.apply(SchemaMode.CREATE)).isEmpty();

        Hold after = hold(store.acquire(encrypted()));
        server().inTransaction(
                        () -> assertThat(isHeapOnly(after, keep("result"))).isTrue());
    }

    private Reservation encrypted() {
        Reservation plain = reservation(anyDigest());
        Fingerprint keyed = new KeySecret(plain.digest(), "key").keyed(plain.fingerprint());
        return new Reservation(plain.digest(), keyed, plain.owner(), plain.lease(), plain.retention(), ORIGIN);
    }

    @Test
    void emptyDatabase_getsTheShapeOfAllMigrations_andExistingTablesKeepTheirs() throws Exception {
        Schema schema = SqlFixture.schemaOf(store.database());
        OptionalMigration.withoutAny(server().url());
        long original = shape();
        assertThat(schema.apply(SchemaMode.CREATE)).isEmpty();
        assertThat(shape()).isEqualTo(original);
        OptionalMigration.INDEXES.run(server().url());
        OptionalMigration.CHECKS.run(server().url());
        OptionalMigration.LEASE_INDEX.run(server().url());
        long migrated = shape();

        server().execute("DROP TABLE idempotency_reservation, idempotency_lease, idempotency_series");

        assertThat(schema.apply(SchemaMode.CREATE)).isEmpty();
        assertThat(shape()).isEqualTo(migrated).isNotEqualTo(original);
    }

    /** A hash of the columns, checks, storage options and indexes. */
    private long shape() {
        return server().number("""
                SELECT hashtext(concat_ws(' ', relnatts, relchecks, reloptions,
                                 ARRAY(SELECT pg_get_indexdef(indexrelid) FROM pg_index WHERE indrelid = c.oid ORDER BY 1)))
                FROM pg_class c WHERE oid = 'idempotency_reservation'::regclass""");
    }
}
