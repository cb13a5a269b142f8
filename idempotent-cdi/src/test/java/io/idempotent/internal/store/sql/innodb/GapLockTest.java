// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.innodb;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;

import io.idempotent.internal.store.sql.AbstractSqlTest;
import io.idempotent.internal.store.sql.SqlFixture;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.admin.SqlAdmin;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * After a duplicate insert, InnoDB locks the gap before the existing row. Calls whose keys fall into that gap must
 * wait, but must not be reported as in progress: a job would then skip work that no other call does.
 */
@OnDatabases(TestDatabase.MARIADB)
class GapLockTest extends AbstractSqlTest {
    private static final Digest DONE = digest(0x60);
    private static final Digest NEIGHBOUR = digest(0x40);

    @BeforeEach
    void twoRows() {
        fixture.clear();
        // An insert that meets the remains of a deleted row also locks the next one.
        server().execute("TRUNCATE TABLE idempotency_reservation");
        store.completeApart(acquired(digest(0x20)), keep("done"));
        store.completeApart(acquired(DONE), keep("done"));
    }

    /** Claims a key in a transaction of the other thread, and leaves that transaction open. */
    private void claims(Digest digest, Class<? extends Acquisition> reply) throws Exception {
        SqlStore otherNode = new SqlStore(fixture.database(SqlFixture.SHORT_TIMEOUTS));
        other.runs(() -> {
            server().userTransaction().begin();
            assertThat(otherNode.claim(reservation(digest), keep("gone"))).isInstanceOf(reply);
        });
    }

    private Acquisition claimed(Digest digest) throws Exception {
        server().userTransaction().begin();
        try {
            return store.claim(reservation(digest), keep("gone"));
        } finally {
            server().userTransaction().rollback();
        }
    }

    @Test
    void neighbourOfARejectedDuplicate_isNotInProgress() throws Exception {
        other.runs(() -> {
            server().userTransaction().begin();
            assertThatThrownBy(() -> fixture.insertOpenly(DONE)).hasStackTraceContaining("Duplicate entry");
        });

        assertThat(claimed(NEIGHBOUR)).matches(Acquisition::isUnavailable);
        assertThat(ask(NEIGHBOUR)).matches(Acquisition::isUnavailable);

        other.runs(() -> server().userTransaction().rollback());
        assertThat(claimed(NEIGHBOUR)).isInstanceOf(Acquisition.Acquired.class);
        assertThat(ask(NEIGHBOUR)).isInstanceOf(Acquisition.Acquired.class);
    }

    /** On MySQL a rejected insert would lock the end of the table. On MariaDB it locks only the gap before the key. */
    @ParameterizedTest
    @CsvSource({"REPEATABLE READ, true", "REPEATABLE READ, false", "READ COMMITTED, true"})
    void duplicateInAnOpenTransaction_letsOtherKeysGoOn(String isolation, boolean isCompleted) throws Exception {
        Digest key = isCompleted ? DONE : digest(0x50);
        SqlStore otherNode = new SqlStore(fixture.database(SqlFixture.SHORT_TIMEOUTS));
        server().inTransaction(() -> {
            store.claim(reservation(key), keep("done"));
            other.runs(() -> {
                server().userTransaction().begin();
                server().execute("SET TRANSACTION ISOLATION LEVEL " + isolation);
                assertThat(otherNode.claim(reservation(key), keep("gone")))
                        .isInstanceOf(isCompleted ? Acquisition.Succeeded.class : Acquisition.InProgress.class);
            });
        });

        for (Digest next : List.of(digest(0x70), database.isMySql() ? NEIGHBOUR : digest(0x10))) {
            assertThat(List.of(claimed(next), ask(next))).hasOnlyElementsOfType(Acquisition.Acquired.class);
        }
        assertThat(other.does(() -> otherNode.claim(reservation(key), keep("gone"))))
                .isInstanceOf(Acquisition.Succeeded.class);
        other.runs(() -> server().userTransaction().commit());
        assertThat(server().number("SELECT COUNT(*) FROM idempotency_reservation"))
                .isEqualTo(isCompleted ? 4 : 5);
    }

    /** The caller's snapshot still shows the row. No call is running, and a job that skips what is in progress would be lost. */
    @Test
    void keyThatWasPurgedSinceTheSnapshot_isClaimed() throws Exception {
        fixture.end(DONE);
        store.committed(new Hold(DONE, fingerprint(1), Owner.fresh(), OptionalLong.empty()), keep("done"));

        server().inTransactionThatRollsBack(() -> {
            assertThat(server().number("SELECT COUNT(*) FROM idempotency_reservation"))
                    .isEqualTo(2);
            assertThat(other.does(() -> SqlAdmin.of(store).purge().run())).isOne();

            assertThat(store.claim(reservation(DONE), keep("gone"))).isInstanceOf(Acquisition.Acquired.class);
        });
    }

    @Test
    void keyInProgress_isInProgress() throws Exception {
        claims(NEIGHBOUR, Acquisition.Acquired.class);

        assertThat(claimed(NEIGHBOUR)).isInstanceOf(Acquisition.InProgress.class);
        assertThat(ask(NEIGHBOUR)).isInstanceOf(Acquisition.InProgress.class);
    }

    /** The claim's insert meets the first call's lock. That call rolls back before the claim asks who holds the lock. */
    @Test
    void keyWhoseLockHasJustEnded_isClaimed() throws Exception {
        claims(NEIGHBOUR, Acquisition.Acquired.class);
        AtomicBoolean hasRolledBack = new AtomicBoolean();
        DataSource source = beforeEachStatement(DataSource.class, server().dataSource(), sql -> {
            if (sql.contains("NOWAIT") && !hasRolledBack.getAndSet(true)) {
                other.runs(() -> server().userTransaction().rollback());
            }
        });
        SqlStore duplicate = new SqlStore(fixture.database(source, SqlFixture.SHORT_TIMEOUTS));

        server().inTransactionThatRollsBack(() -> assertThat(duplicate.claim(reservation(NEIGHBOUR), keep("gone")))
                .isInstanceOf(Acquisition.Acquired.class));
        assertThat(hasRolledBack).isTrue();
    }

    /** Wraps a datasource and its connections, so that a task gets the text of each statement before it is prepared. */
    private static <T> T beforeEachStatement(Class<T> type, T real, ThrowingConsumer<String> task) {
        return type.cast(Proxy.newProxyInstance(
                GapLockTest.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals("prepareStatement")) {
                        task.accept((String) arguments[0]);
                    }
                    try {
                        Object result = method.invoke(real, arguments);
                        return method.getName().equals("getConnection")
                                ? beforeEachStatement(Connection.class, (Connection) result, task)
                                : result;
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                }));
    }

    /** A call has returned within its caller's open transaction. The caller may then make another call outside it. */
    @Test
    void neighbourOfACompletedClaim_isAvailable() throws Exception {
        other.runs(() -> {
            server().userTransaction().begin();
            Reservation reservation = reservation(digest(0x80));
            Acquisition claim = store.claim(reservation, keep("gone"));
            assertThat(claim).isInstanceOf(Acquisition.Acquired.class);
            assertThat(store.complete(((Acquisition.Acquired) claim).hold(), keep("done")))
                    .isEqualTo(Transition.APPLIED);
        });

        assertThat(claimed(digest(0x70))).isInstanceOf(Acquisition.Acquired.class);
        assertThat(ask(digest(0x70))).isInstanceOf(Acquisition.Acquired.class);
        other.runs(() -> server().userTransaction().commit());
        assertThat(ask(digest(0x80))).isInstanceOf(Acquisition.Succeeded.class);
    }

    /** Each wait keeps the caller's transaction and its locks for a second longer. */
    @Test
    void claimOfAKeyInProgress_waitsOnceAtMost() throws Exception {
        claims(NEIGHBOUR, Acquisition.Acquired.class);
        long before = lockWaits();
        assertThat(claimed(NEIGHBOUR)).isInstanceOf(Acquisition.InProgress.class);
        assertThat(lockWaits() - before).isEqualTo(database.isMySql() ? 1 : 0);
    }

    private long lockWaits() {
        return server().number(
                        "SELECT `COUNT` FROM information_schema.INNODB_METRICS WHERE NAME = 'lock_row_lock_waits'");
    }

    /**
     * The crashed call has no lease row, and other calls insert their first leases into the gap where it would be. The
     * claim must not lock that gap, because its transaction may be long.
     */
    @Test
    void claimOfADeadCallsKey_doesNotHoldUpTheLeasesOfOthers() throws Exception {
        assertThat(renewedBesideAClaim(store)).isEqualTo(Renewal.Answer.CONFIRMED);
    }

    private Renewal.Answer renewedBesideAClaim(SqlStore claiming) throws Exception {
        Hold living = acquired(anyDigest());
        Hold dead = acquired(anyDigest());
        fixture.end(dead.digest());
        other.runs(() -> {
            server().userTransaction().begin();
            assertThat(claiming.claim(reservation(dead.digest()), keep("gone")))
                    .isInstanceOf(Acquisition.Acquired.class);
        });
        try {
            return renewed(living);
        } finally {
            other.runs(() -> server().userTransaction().rollback());
        }
    }
}
