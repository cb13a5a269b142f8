// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.idempotent.Recovery;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.FaultProxy;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A call whose reservation is committed in a group gets the same reply as it would get alone. */
@OnDatabases(
        value = {TestDatabase.POSTGRESQL, TestDatabase.MARIADB},
        fast = TestDatabase.POSTGRESQL)
@Tag("mariadb")
@Tag("smoke")
class GroupCommitTest extends AbstractSqlTest {
    private LogBook log;

    @BeforeEach
    void openLog() {
        log = LogBook.open();
    }

    @AfterEach
    void closeLog() {
        log.close();
    }

    private StagedGroup group(List<Reservation> calls) {
        return group(SqlFixture.LONG_TIMEOUTS, calls);
    }

    private StagedGroup group(SqlOptions options, List<Reservation> calls) {
        return new StagedGroup(fixture, server().dataSource(), options, calls);
    }

    private static List<Reservation> fresh(int count) {
        return Stream.generate(() -> reservation(anyDigest())).limit(count).toList();
    }

    private static Reservation call(Optional<Instant> usableUntil, boolean commitsAsync) {
        return new Reservation(
                anyDigest(),
                fingerprint(1),
                Owner.fresh(),
                LEASE,
                RETENTION,
                new Reservation.Origin(Optional.of("tenant"), "operation", "clé"),
                Recovery.RECONCILE,
                usableUntil,
                commitsAsync,
                Optional.of(fingerprint(2)));
    }

    private List<String> groups() {
        return log.said().stream().filter(line -> line.startsWith("A group")).toList();
    }

    /** Each call holds its own committed row: a duplicate is rejected, and the call can complete. */
    private void assertHeld(List<Acquisition> replies) {
        assertThat(replies).isNotEmpty().hasOnlyElementsOfType(Acquisition.Acquired.class);
        for (Acquisition reply : replies) {
            assertThat(ask(hold(reply).digest())).isInstanceOf(Acquisition.InProgress.class);
            assertThat(store.completeApart(hold(reply), keep("done"))).isEqualTo(Transition.APPLIED);
        }
    }

    private long rows(Reservation call) {
        return server().number(
                        "SELECT COUNT(*) FROM idempotency_reservation WHERE digest = ?",
                        call.digest().value().toArray());
    }

    @ParameterizedTest
    @CsvSource({"false, true", "false, false", "true, true"})
    void waitingCalls_shareInsertsOfUpTo32Rows(boolean inAutoCommit, boolean isMigrated) {
        try (StagedGroup group = group(SqlFixture.reserving(SqlFixture.LONG_TIMEOUTS, inAutoCommit), fresh(35))) {
            group.database.useOnly(isMigrated ? Set.of(Migration.values()) : Set.of());
            AtomicBoolean hasTransaction = new AtomicBoolean();
            group.beforeCommit = () -> hasTransaction.set(group.database.isInTransaction());

            assertHeld(group.replies());
            assertThat(groups())
                    .containsExactly("A group of 32 calls inserts 32 rows", "A group of 3 calls inserts 3 rows");
            assertThat(hasTransaction).isTrue();
        }
    }

    @Test
    void rowOfAGroup_equalsThatOfASingleCall() {
        fixture.clear();
        Optional<Instant> tomorrow = Optional.of(Instant.now().plus(Duration.ofDays(1)));
        store.acquire(call(tomorrow, false));
        store.acquire(reservation(anyDigest()));
        try (StagedGroup group = group(List.of(call(tomorrow, false), reservation(anyDigest())))) {
            group.replies();

            assertThat(groups()).containsExactly("A group of 2 calls inserts 2 rows");
            assertThat(server().number("""
                    SELECT COUNT(*) FROM (SELECT DISTINCT tenant_id, operation, key_text, state, fingerprint, attempt,
                        recovery, fingerprint_by_name, of_method, lease_until - reserved_at AS lease,
                        CASE recovery WHEN 'D' THEN expires_at ELSE expires_at - reserved_at END AS expiry
                    FROM idempotency_reservation) AS kinds""")).isEqualTo(2);
        }
    }

    @Test
    void duplicates_getTheirOwnReplies_andDoNotDissolveTheGroup() {
        Digest twice = anyDigest();
        Hold done = acquired(anyDigest());
        store.completeApart(done, keep("done"));
        Hold released = acquired(anyDigest());
        store.release(released);
        try (StagedGroup group = group(Stream.of(
                        done.digest(),
                        twice,
                        anyDigest(),
                        released.digest(),
                        twice,
                        acquired(anyDigest()).digest())
                .map(AbstractSqlTest::reservation)
                .toList())) {
            List<Acquisition> replies = group.replies();

            assertThat(replies.get(0)).isInstanceOf(Acquisition.Succeeded.class);
            assertHeld(replies.subList(1, 4));
            assertThat(replies.subList(4, 6)).hasOnlyElementsOfType(Acquisition.InProgress.class);
            assertThat(groups()).containsExactly("A group of 6 calls inserts 2 rows");
        }
    }

    @Test
    void groupsOfTwoNodes_insertInOneOrder_andReserveEachKeyOnce() {
        fixture.clear();
        try (StagedGroup first = group(
                        Stream.of(3, 1, 2).map(key -> reservation(digest(key))).toList());
                StagedGroup second = group(Stream.of(2, 3, 1, 4)
                        .map(key -> reservation(digest(key)))
                        .toList())) {
            first.beforeCommit = () -> {
                second.release();
                assertHeld(List.of(second.calls().get(3).reply()));
            };
            List<Acquisition> won = first.replies();

            assertThat(second.replies().subList(0, 3)).hasOnlyElementsOfType(Acquisition.InProgress.class);
            assertHeld(won);
            assertThat(Stream.of(1, 2, 0)
                            .map(call -> hold(won.get(call)).fence().orElseThrow()))
                    .isSorted();
        }
    }

    @Test
    void expiredToken_isRejectedAlone() {
        Reservation expired = call(Optional.of(Instant.now().minusSeconds(1)), false);
        Reservation valid = call(Optional.of(Instant.now().plusSeconds(600)), false);
        try (StagedGroup group = group(List.of(reservation(anyDigest()), valid, expired))) {
            List<Acquisition> replies = group.replies();

            assertHeld(replies.subList(0, 2));
            assertThat(replies.get(2)).isEqualTo(Acquisition.Refused.EXPIRED);
            assertThat(rows(expired)).isZero();
            assertThat(groups()).singleElement().asString().startsWith("A group of 3 calls");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "false, UNDEFINED",
        "true, UNDEFINED",
        "false, READ_COMMITTED",
        "false, REPEATABLE_READ",
        "false, SERIALIZABLE"
    })
    void lockedRow_holdsUpOnlyItsOwnCall(boolean endsInTime, TransactionIsolation isolation) throws Exception {
        // With or without groups, a call that waits for a row in InnoDB also locks the gap before that row (see
        // GapLockTest). A committed row therefore separates the locked key from the group's lower key.
        List<Reservation> sorted = fresh(4).stream()
                .sorted(Comparator.comparing(call -> call.digest().value().hex()))
                .toList();
        acquired(sorted.get(1).digest());
        List<Reservation> calls = List.of(sorted.get(2), sorted.get(0), sorted.get(3));
        other.runs(() -> {
            server().userTransaction().begin();
            fixture.insertOpenly(calls.get(0).digest());
        });
        // MySQL's group waits as long as a single call. Elsewhere, such a wait would exceed the test's limit.
        Duration wait = database.isMySql() ? Duration.ofSeconds(5) : StagedGroup.LIMIT.multipliedBy(2);
        SqlOptions options = endsInTime ? new SqlOptions(wait, wait, 2, wait) : SqlFixture.SHORT_TIMEOUTS;
        try (AgroalDataSource pool = JtaServer.isolatedPool(server().url(), 8, isolation);
                StagedGroup group = new StagedGroup(fixture, pool, options, calls)) {
            group.release();

            assertHeld(
                    List.of(group.calls().get(1).reply(), group.calls().get(2).reply()));
            if (endsInTime) {
                other.runs(server().userTransaction()::rollback);
            }
            assertThat(group.calls().get(0).reply())
                    .isInstanceOf(endsInTime ? Acquisition.Acquired.class : Acquisition.InProgress.class);
        }
    }

    @Test
    void rowThatTheTableRejects_failsOnlyItsOwnCall() {
        Reservation rejected = reservation(anyDigest(), new Reservation.Origin(Optional.empty(), "rejected", "key"));
        server().execute("ALTER TABLE idempotency_reservation ADD CONSTRAINT ck_test CHECK (operation <> 'rejected')");
        try (StagedGroup group = group(List.of(rejected, reservation(anyDigest())))) {
            assertThat(group.replies().get(0)).matches(Acquisition::isUnavailable);
            assertHeld(group.replies().subList(1, 2));
        } finally {
            server().execute("ALTER TABLE idempotency_reservation DROP CONSTRAINT ck_test");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commitThatFailsOrLosesItsReply_leavesEachCallItsKey(boolean hasCommitted) {
        try (StagedGroup group = group(fresh(3))) {
            failCommit(group, hasCommitted, Duration.ZERO);

            assertHeld(group.replies());
            assertThat(groups()).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commitThatTimesOut_leavesEachCallItsKey(boolean hasCommitted) {
        try (StagedGroup group = group(SqlFixture.SHORT_TIMEOUTS, fresh(3))) {
            failCommit(group, hasCommitted, SqlFixture.SHORT_TIMEOUTS.lockWait());

            assertHeld(group.replies());
        }
    }

    /** A firewall drops the group's insert. No other call is running that could show that the database is up. */
    @Test
    @Tag("slow")
    void deadConnection_failsNoCall() {
        AtomicBoolean hasDropped = new AtomicBoolean();
        FaultProxy.Link firewall = new FaultProxy.Link() {
            @Override
            public byte[] request(InputStream client) throws IOException {
                byte[] request = FaultProxy.chunk(client);
                boolean isInsert = new String(request, StandardCharsets.ISO_8859_1).contains("INSERT");
                if (isInsert && !hasDropped.getAndSet(true)) {
                    client.transferTo(OutputStream.nullOutputStream());
                    throw new FaultProxy.Reset();
                }
                return request;
            }
        };
        try (FaultProxy proxy = FaultProxy.before(server().url(), () -> firewall);
                AgroalDataSource pool = JtaServer.pool(proxy.url(server().url()), 8);
                StagedGroup group = new StagedGroup(fixture, pool, SqlOptions.nesting(2), fresh(3))) {
            assertHeld(group.replies());
            assertThat(hasDropped).isTrue();
        }
    }

    @Test
    void duplicatesInAFailedGroup_getTheirUsualReplies() {
        Hold running = acquired(anyDigest());
        Hold done = acquired(anyDigest());
        store.completeApart(done, keep("done"));
        try (StagedGroup group = group(List.of(reservation(running.digest()), reservation(done.digest())))) {
            failCommit(group, false, Duration.ZERO);

            assertThat(group.replies())
                    .hasExactlyElementsOfTypes(Acquisition.InProgress.class, Acquisition.Succeeded.class);
        }
    }

    private static void failCommit(StagedGroup group, boolean hasCommitted, Duration silence) {
        JtaServer.Action failure = () -> {
            Eventually.pause(silence);
            throw error("08006", 0, "The connection is broken");
        };
        group.beforeCommit = hasCommitted ? () -> {} : failure;
        group.afterCommit = failure;
    }

    /** The reply "in progress" would let a call with {@code SKIP} lose its event. */
    @Test
    void lockOfTheOwnBrokenTransaction_isNotTakenForARunningCall() {
        try (StagedGroup group =
                group(new SqlOptions(Duration.ofSeconds(2), StagedGroup.LIMIT, 2, StagedGroup.LIMIT), fresh(3))) {
            TransactionManager manager = server().transactionManager();
            group.beforeCommit = () -> {
                Transaction open = manager.suspend();
                other.runs(() -> manager.resume(open));
                throw error("08006", 0, "The connection is broken");
            };

            assertThat(group.replies()).allMatch(Acquisition::isUnavailable);
        }
    }

    @Test
    void interruptedMember_waitsForTheCommit_andStaysInterrupted() {
        List<Reservation> calls = fresh(3);
        try (StagedGroup group = group(calls)) {
            StagedGroup.Call member = group.calls().get(1);
            group.beforeCommit = () -> {
                member.thread().interrupt();
                Eventually.holds(StagedGroup.LIMIT, () -> member.thread().getState() == Thread.State.WAITING);
                assertThat(other.does(() -> rows(calls.get(1)))).isZero();
                assertThat(group.calls()).noneMatch(call -> call.future().isDone());
            };

            assertHeld(group.replies());
            assertThat(member.endedInterrupted()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"0, false", "0, true", "1, false"})
    void interruptedCall_failsNoOtherCall(int index, boolean hasWritten) {
        try (StagedGroup group = group(fresh(3))) {
            StagedGroup.Call interrupted = group.calls().get(index);
            if (hasWritten) {
                group.beforeCommit = () -> {
                    interrupted.thread().interrupt();
                    throw error("08006", 0, "An interrupt has closed the socket");
                };
            } else {
                interrupted.thread().interrupt();
                interrupted.reply();
            }

            assertHeld(List.of(group.replies().get(1 - index), group.replies().get(2)));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shutdownOfThePoolAndItsThreads_endsEveryCall_andBlocksNoKey(boolean hasWritten) throws Exception {
        List<Reservation> calls = fresh(3);
        AgroalDataSource pool = JtaServer.pool(server().url(), 4);
        try (StagedGroup group = new StagedGroup(fixture, pool, SqlFixture.LONG_TIMEOUTS, calls)) {
            JtaServer.Action shutdown = () -> {
                pool.close();
                group.calls().forEach(call -> call.thread().interrupt());
            };
            if (hasWritten) {
                group.beforeCommit = shutdown;
            } else {
                shutdown.run();
            }

            assertThat(group.replies()).allMatch(Acquisition::isUnavailable);
            assertHeld(calls.stream().map(call -> ask(call.digest())).toList());
        }
    }

    @Test
    void errorOnTheLeadersThread_freesItsLane() throws Exception {
        GroupQueue<String, String> queue = new GroupQueue<>(Duration.ofDays(1));
        for (int lane = 0; lane < GroupQueue.LANES; lane++) {
            assertThatThrownBy(() -> queue.run("call", group -> {
                        throw new StackOverflowError();
                    }))
                    .isInstanceOf(StackOverflowError.class);
        }

        assertThat(other.does(() -> queue.run("quiet", group -> group.get().toString())))
                .isEqualTo("[quiet]");
    }

    @Test
    void leadersThatHang_holdUpNoCallForLong() throws Exception {
        assertThat(other.does(() -> nested(new GroupQueue<>(Duration.ofMillis(50)), 2 * GroupQueue.LANES)))
                .containsExactly(0);
    }

    /** Each leader holds its lane until the next call has ended. */
    private static List<Integer> nested(GroupQueue<Integer, List<Integer>> queue, int depth) throws Exception {
        return queue.run(depth, group -> depth == 0 ? group.get() : nested(queue, depth - 1));
    }

    @Test
    void callInATransaction_goesAlone() throws Exception {
        try (StagedGroup group = group(fresh(2))) {
            List<Acquisition> reply = new ArrayList<>();
            other.runs(() -> server().inTransactionThatRollsBack(
                            () -> reply.add(group.store.acquire(reservation(anyDigest())))));

            assertHeld(reply);
            assertThat(groups()).isEmpty();
        }
    }

    @Test
    void leaderThatSeesRouting_writesOnlyItsOwnRow() {
        try (StagedGroup group = group(fresh(3))) {
            AtomicBoolean hasConnected = new AtomicBoolean();
            group.database.routeBy(new Route() {
                @Override
                public boolean isFixed() {
                    return !hasConnected.get();
                }

                @Override
                public void arrivedAt(Connection connection) {
                    hasConnected.set(true);
                }
            });

            assertHeld(group.replies());
            assertThat(groups()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void commit_isAsynchronousOnlyIfAllCallsAllowIt(boolean ofLeader, boolean ofMember) throws SQLException {
        boolean isPostgres = database == TestDatabase.POSTGRESQL;
        String url = server().url() + (isPostgres ? "&options=-c%20synchronous_commit=on" : "");
        try (AgroalDataSource pool = JtaServer.pool(url, 4);
                StagedGroup group = new StagedGroup(
                        fixture,
                        pool,
                        SqlFixture.LONG_TIMEOUTS,
                        List.of(call(Optional.empty(), ofLeader), call(Optional.empty(), ofMember)))) {
            Sql isAsync = Sql.of(Sql.Locks.NONE, "SELECT current_setting('synchronous_commit') = 'off'");
            List<Boolean> found = new ArrayList<>();
            if (isPostgres) {
                group.beforeCommit = () -> found.addAll(group.database.inCallersTransaction(
                        session -> session.find(isAsync, row -> row.getBoolean(1), Parameters.NONE)));
            }

            assertHeld(group.replies());
            assertThat(found).isEqualTo(isPostgres ? List.of(ofLeader && ofMember) : List.of());
        }
    }
}
