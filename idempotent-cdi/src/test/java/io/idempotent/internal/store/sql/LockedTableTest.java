// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.agroal.api.AgroalDataSource;
import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A table lock, for example of a migration, must not be reported as a call in progress, or a job would be skipped. */
@Tag("slow")
@Tag("mariadb")
public class LockedTableTest extends Samples {
    private static final SqlOptions SHORT =
            new SqlOptions(Duration.ofMillis(200), Duration.ofSeconds(2), 2, Duration.ofMillis(200));

    private static final CountDownLatch ALTERING = new CountDownLatch(1);
    private static final CountDownLatch CHECKED = new CountDownLatch(1);

    /** The application sets a lock timeout, which also ends the wait of a statement that sets its own timeout. */
    @ParameterizedTest
    @ValueSource(strings = {"SHARE", "ACCESS EXCLUSIVE"})
    void onPostgres_callsAreUnavailable(String mode) throws Exception {
        try (SqlFixture fixture = SqlFixture.start(TestDatabase.POSTGRESQL, 10);
                AgroalDataSource pool = JtaServer.pool(fixture.server().url() + "&options=-c%20lock_timeout=200", 4)) {
            SqlStore store = new SqlStore(fixture.database(pool, SHORT));
            assertUnavailableBehind("LOCK TABLE idempotency_reservation IN " + mode + " MODE", fixture, store);
        }
    }

    /** The timeout of a table lock has the error code of a row lock's. */
    @Test
    void onMariaDb_callsAreUnavailable() throws Exception {
        try (SqlFixture fixture = SqlFixture.start(TestDatabase.MARIADB, 10);
                AgroalDataSource pool =
                        JtaServer.pool(fixture.server().url() + "&sessionVariables=lock_wait_timeout=1", 4)) {
            SqlStore store = new SqlStore(fixture.database(pool, SHORT));
            assertUnavailableBehind("LOCK TABLES idempotency_reservation READ", fixture, store);
        }
    }

    @Test
    @Tag("nightly")
    void onDerby_callsAreUnavailable() throws Exception {
        try (SqlFixture fixture = SqlFixture.start(TestDatabase.DERBY, 10)) {
            SqlStore store = new SqlStore(fixture.database(SHORT));
            assertUnavailableBehind("LOCK TABLE idempotency_reservation IN SHARE MODE", fixture, store);
        }
    }

    /** On H2, only DDL locks a table. */
    @Test
    void onH2_callsAreUnavailable() throws Exception {
        try (SqlFixture fixture = SqlFixture.start(TestDatabase.H2, 10);
                OtherThread migration = new OtherThread()) {
            SqlStore store = new SqlStore(fixture.database(SHORT));
            Digest released = released(fixture);
            fixture.server().execute("CREATE ALIAS pause FOR '" + getClass().getName() + ".pause'");
            Future<?> altered = migration.begins(() -> {
                fixture.server().execute("ALTER TABLE idempotency_reservation ADD CHECK (pause())");
                return true;
            });
            try {
                assertThat(ALTERING.await(1, TimeUnit.MINUTES)).isTrue();
                assertUnavailable(fixture, store, released);
            } finally {
                CHECKED.countDown();
            }
            altered.get();
        }
    }

    /** H2 calls this method during ALTER TABLE, which holds the table lock until the method returns. */
    public static boolean pause() throws InterruptedException {
        ALTERING.countDown();
        return CHECKED.await(1, TimeUnit.MINUTES);
    }

    private static void assertUnavailableBehind(String lock, SqlFixture fixture, SqlStore store) throws Exception {
        Digest released = released(fixture);
        try (Connection migration = DriverManager.getConnection(fixture.server().url());
                Statement statement = migration.createStatement()) {
            migration.setAutoCommit(false);
            statement.execute(lock);
            try {
                assertUnavailable(fixture, store, released);
            } finally {
                migration.rollback();
            }
        }
        assertThat(patient(fixture).acquire(AbstractSqlTest.reservation(released), KeyHint.NEW))
                .isInstanceOf(Acquisition.Acquired.class);
    }

    private static SqlStore patient(SqlFixture fixture) {
        return new SqlStore(fixture.database(SqlFixture.LONG_TIMEOUTS));
    }

    private static Digest released(SqlFixture fixture) {
        SqlStore store = patient(fixture);
        Digest digest = anyDigest();
        store.release(AbstractSqlTest.hold(store.acquire(AbstractSqlTest.reservation(digest), KeyHint.NEW)));
        return digest;
    }

    private static void assertUnavailable(SqlFixture fixture, SqlStore store, Digest released) throws Exception {
        for (Digest digest : new Digest[] {anyDigest(), released}) {
            assertThat(store.acquire(AbstractSqlTest.reservation(digest), KeyHint.NEW))
                    .matches(Acquisition::isUnavailable, "reserved");
            fixture.server()
                    .inTransactionThatRollsBack(
                            () -> assertThat(store.claim(AbstractSqlTest.reservation(digest), keep("gone")))
                                    .matches(Acquisition::isUnavailable, "claimed"));
        }
    }
}
