// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.function.Function;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.internal.store.sql.Row.FencingToken;
import io.idempotent.internal.store.sql.dialect.Dialects;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Transition;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.OptionalMigration;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Two application transactions at SERIALIZABLE on PostgreSQL that complete calls with different keys at the same time.
 */
@OnDatabases(TestDatabase.POSTGRESQL)
class SerializableTest extends AbstractSqlTest {
    private AgroalDataSource pool;

    @Override
    protected void prepare() {
        pool = JtaServer.isolatedPool(server().url(), 5, TransactionIsolation.SERIALIZABLE);
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void closePool() {
        pool.close();
    }

    private SqlStore isolated() {
        return new SqlStore(fixture.database(pool, SqlFixture.LONG_TIMEOUTS));
    }

    /** Each transaction writes after the other one has looked for its row. */
    private void completeByTurns(Completer completer) throws Exception {
        Hold first = acquired(anyDigest());
        Hold second = acquired(anyDigest());
        Hold third = acquired(anyDigest());
        other.runs(() -> {
            server().userTransaction().begin();
            completer.complete(first);
        });
        server().inTransaction(() -> {
            completer.complete(second);
            other.runs(() -> {
                completer.complete(third);
                server().userTransaction().commit();
            });
        });
    }

    private interface Completer {
        void complete(Hold hold) throws SQLException;
    }

    private static void complete(SqlStore serializable, Hold hold) {
        assertThat(serializable.complete(hold, keep("done"))).isEqualTo(Transition.APPLIED);
        assertThat(serializable.amend(hold, keep("amended").outcome().orElseThrow()))
                .isEqualTo(Transition.APPLIED);
    }

    @Test
    void commitPointsOfDifferentKeys_doNotConflict() throws Exception {
        SqlStore serializable = isolated();

        completeByTurns(hold -> complete(serializable, hold));
    }

    /** The pool's connections are at READ COMMITTED, and the node has not met such a transaction before. */
    @Test
    void transactionThatChoosesSerializable_readsNothingAtItsCommitPoint() throws Exception {
        Hold reserved = acquired(anyDigest());
        assertReadsNothing(node -> node.complete(reserved, keep("done")));
        assertReadsNothing(
                node -> node.complete(hold(node.claim(reservation(anyDigest()), keep("gone"))), keep("done")));
    }

    private void assertReadsNothing(Function<SqlStore, Transition> commitPoint) throws Exception {
        SqlStore node = new SqlStore(SqlDatabase.open(
                server().dataSource(),
                server().newTransaction(),
                server().registry(),
                SqlFixture.LONG_TIMEOUTS,
                Dialects::of));
        server().inTransaction(() -> {
            server().execute("SET TRANSACTION ISOLATION LEVEL SERIALIZABLE");
            assertThat(commitPoint.apply(node)).isEqualTo(Transition.APPLIED);
            try (Connection connection = server().dataSource().getConnection()) {
                assertThat(reads(connection)).isZero();
            }
        });
    }

    /** A batch of new keys reads nothing either, and the indexes of migration 3 change nothing of that. */
    @Test
    void batchesAndCommitPointsOfDifferentKeys_doNotConflict_afterMigration3() throws Exception {
        OptionalMigration.INDEXES.run(server().url());
        SqlStore serializable = isolated();

        completeByTurns(hold -> {
            assertThat(serializable.claimAll(List.of(reservation(anyDigest()), reservation(anyDigest())), keep("done")))
                    .hasSize(2)
                    .hasOnlyElementsOfType(Acquisition.Acquired.class);
            complete(serializable, hold);
        });
    }

    /** Shows why the dialect avoids a plain UPDATE: it reads the index into which the other transaction writes. */
    @Test
    void plainUpdatesOfDifferentKeys_failWithASerializationError() {
        assertThatThrownBy(() -> completeByTurns(this::update))
                .satisfies(failure -> assertThat(RedactedSqlError.databaseErrors(failure))
                        .extracting(SQLException::getSQLState)
                        .containsOnly("40001"));
    }

    private void update(Hold hold) throws SQLException {
        try (Connection connection = pool.getConnection();
                PreparedStatement statement = connection.prepareStatement(
                        "UPDATE idempotency_reservation SET state = 'S', expires_at = expires_at + 1 WHERE id = ?")) {
            statement.setLong(1, FencingToken.of(hold).row());
            statement.executeUpdate();
        }
    }

    /**
     * What a transaction has read counts against others that overlap with it, also after its own commit. So a first call reads
     * nothing, while a duplicate must.
     */
    @Test
    void firstCall_readsNothing_thatOthersWrite() throws Exception {
        SqlStore serializable = isolated();
        Digest digest = anyDigest();
        other.runs(() -> {
            server().userTransaction().begin();
            look();
        });
        try (Connection connection = pool.getConnection()) {
            assertThat(serializable.acquire(reservation(digest), KeyHint.REPEATED))
                    .isInstanceOf(Acquisition.Acquired.class);
            assertThat(reads(connection)).isZero();

            assertThat(serializable.acquire(reservation(digest), KeyHint.REPEATED))
                    .isInstanceOf(Acquisition.InProgress.class);
            assertThat(reads(connection)).isPositive();
        }
    }

    private void look() throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("SELECT last_number FROM idempotency_series");
        }
    }

    private static long reads(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet count = statement.executeQuery("""
                        SELECT COUNT(*) FROM pg_locks WHERE mode = 'SIReadLock'
                        AND relation IN ('idempotency_reservation'::regclass, 'pk_idem'::regclass, 'uk_idem'::regclass)""")) {
            count.next();
            return count.getLong(1);
        }
    }

    /** Simulates a slow call whose row has been purged. */
    @Test
    void commitPointWhoseRowIsGone_countsForNothing() throws Exception {
        SqlStore serializable = isolated();
        Hold late = acquired(anyDigest());
        fixture.clear();

        server().inTransactionThatRollsBack(() ->
                assertThat(serializable.complete(late, keep("late"))).isEqualTo(Transition.NOT_OWNER));
        server().inTransaction(() ->
                assertThat(serializable.complete(late, keep("late"))).isEqualTo(Transition.NOT_OWNER));

        acquired(late.digest());
    }
}
