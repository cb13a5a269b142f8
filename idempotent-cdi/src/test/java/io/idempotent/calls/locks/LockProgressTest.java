// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.locks;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.idempotent.OperationInProgressException;
import io.idempotent.TransactionLostException;
import io.idempotent.testing.Covering;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Every caller gets its turn: if the work fits into the {@code waitLimit}, all callers of a lock run, none overlaps, and
 * a counter under the lock loses nothing. Above READ COMMITTED, the database may abort a caller for its snapshot.
 */
@Tag("slow")
@Tag("mariadb")
@ParameterizedClass
@DatabaseSource({
    "MARIADB, REPEATABLE_READ, PLAIN",
    "MARIADB, READ_COMMITTED, PLAIN",
    "MARIADB, REPEATABLE_READ, SNAPSHOT_ISOLATION",
    "MARIADB, REPEATABLE_READ, XA",
    "MARIADB, REPEATABLE_READ, REDIS_IN_FRONT",
    "MARIADB, READ_COMMITTED, REDIS_ALONE",
    "POSTGRESQL, READ_COMMITTED, PLAIN",
    "POSTGRESQL, REPEATABLE_READ, PLAIN",
    "POSTGRESQL, READ_COMMITTED, REDIS_IN_FRONT",
    "H2, READ_COMMITTED, PLAIN",
    "H2, REPEATABLE_READ, PLAIN",
    "H2, READ_COMMITTED, REDIS_ALONE",
    "HSQLDB, READ_COMMITTED, PLAIN"
})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LockProgressTest {
    /** The work under a lock takes this long, so that an overlap has time to happen. */
    private static final Duration WORK = Duration.ofMillis(2);

    @Parameter(0)
    TestDatabase database;

    @Parameter(1)
    TransactionIsolation isolation;

    @Parameter(2)
    Cluster.Setup setup;

    private Cluster cluster;
    private LogBook log;

    /** Which callers have begun a transaction before they ask. The others get one of their own. */
    enum Joined {
        NONE,
        ALL,
        /** Each node has callers of both kinds, unless it has only one caller. */
        MIXED;

        boolean includes(int caller) {
            return this == ALL || (this == MIXED && (caller + caller / 2) % 2 == 0);
        }
    }

    enum Key {
        NEW,
        USED,
        USED_ON_ANOTHER_NODE,
        PAST_ITS_RETENTION,
        WITH_AN_EXPIRED_LEASE,
        RELEASED_BY_A_FAILURE
    }

    /** What a caller's transaction does before it asks for the key. */
    enum Before {
        NOTHING,
        WRITE,
        READ,
        ANOTHER_LOCK
    }

    record Race(Joined joined, int callers, int nodes, Key key, Before before) {
        List<?> dimensions() {
            return List.of(joined, callers, nodes, key, before);
        }
    }

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void start() throws Exception {
        cluster = new Cluster(database, isolation, setup);
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void stop() {
        cluster.close();
    }

    @BeforeEach
    void openLog() {
        log = LogBook.open();
    }

    @AfterEach
    void closeLog() {
        log.close();
    }

    static List<Race> races() {
        return Covering.inPairsIfWide(listAllRaces().toList(), Race::dimensions);
    }

    private static Stream<Race> listAllRaces() {
        List<Race> races = new ArrayList<>();
        for (Joined joined : Joined.values()) {
            for (Before before : joined == Joined.NONE ? List.of(Before.NOTHING) : List.of(Before.values())) {
                for (Key key : Key.values()) {
                    for (int nodes = 1; nodes <= 2; nodes++) {
                        races.add(new Race(joined, 2, nodes, key, before));
                        races.add(new Race(joined, 8, nodes, key, before));
                    }
                }
            }
        }
        return races.stream();
    }

    static Stream<Race> racesOnANewKey() {
        return Covering.inPairsIfWide(
                listAllRaces().filter(race -> race.key() == Key.NEW).toList(), Race::dimensions)
                .stream();
    }

    @ParameterizedTest
    @MethodSource("races")
    void everyCallerOfALock_runsAlone_andLosesNoUpdate(Race race) throws Exception {
        String article = prepareKey(race);
        int before = cluster.thirdNode().readTotal(article);
        AtomicInteger inside = new AtomicInteger();
        List<Optional<Integer>> results = runTogether(
                race,
                article,
                mayLockBeStale(race),
                () -> {},
                stock -> stock.await(article, () -> {
                    assertThat(inside.incrementAndGet()).as("callers inside").isOne();
                    boolean locksRead = cluster.hasSnapshots() && race.joined() != Joined.NONE;
                    int seen = stock.readTotal(article);
                    LockSupport.parkNanos(WORK.toNanos());
                    // A conflict in the next statements can make the database roll back, and so release the lock at
                    // once.
                    inside.decrementAndGet();
                    int total = (locksRead ? stock.readTotalForUpdate(article) : seen) + 1;
                    stock.setTotal(article, total);
                    return total;
                }));

        List<Integer> totals = results.stream().flatMap(Optional::stream).toList();
        assertThat(totals).isNotEmpty().doesNotHaveDuplicates();
        assertThat(cluster.thirdNode().readTotal(article)).isEqualTo(before + totals.size());
    }

    static Stream<Object[]> racesBehindAFirstCall() {
        return racesOnANewKey().flatMap(race -> Stream.of(new Object[] {race, true}, new Object[] {race, false}));
    }

    @ParameterizedTest
    @MethodSource("racesBehindAFirstCall")
    void firstCallRollsBack_oneDuplicateRuns_andTheOthersGetItsResult(Race race, boolean isFirstJoined)
            throws Exception {
        if (!cluster.hasRecordsInDatabase() && race.joined() != Joined.NONE) {
            // Without a database, only four duplicates of a node wait inside transactions.
            race = new Race(race.joined(), Math.min(race.callers(), 4), race.nodes(), race.key(), race.before());
        }
        String article = cluster.newArticle();
        Stock first = cluster.stock(0);
        Pause pause = new Pause();
        Caller<Integer> failing = pause.holds(() ->
                call(first, isFirstJoined, stock -> stock.once(article, () -> pause.before(LockProgressTest::fail))));

        boolean mayBeRejected = mayDuplicateBeRejected(race, isFirstJoined);
        Use<Integer> duplicate = stock -> stock.once(article, () -> stock.addOne(article));
        List<Optional<Integer>> results = runTogether(race, article, mayBeRejected, pause::release, duplicate);

        assertThatThrownBy(failing::get).isInstanceOf(IllegalStateException.class);
        List<Integer> totals = results.stream().flatMap(Optional::stream).toList();
        // Only a reservation leaves a released row, which every duplicate's snapshot can show in an older state.
        if (totals.isEmpty() && mayBeRejected && !isFirstJoined) {
            totals = List.of(call(cluster.stock(0), true, duplicate));
        }
        assertThat(totals).containsOnly(1);
        assertThat(cluster.thirdNode().readTotal(article)).isOne();
    }

    static Stream<Race> racesOfJoinedCallers() {
        return racesOnANewKey().filter(race -> race.joined() == Joined.ALL && race.callers() == 2);
    }

    /** The duplicates' snapshots are older than the result, and their transactions commit all the same. */
    @ParameterizedTest
    @MethodSource("racesOfJoinedCallers")
    void firstCallCommitsInItsCallersTransaction_allDuplicatesGetItsResult(Race race) throws Exception {
        String article = cluster.newArticle();
        Stock first = cluster.stock(0);
        Pause pause = new Pause();
        Caller<Integer> running = pause.holds(() ->
                first.inTransaction(() -> first.once(article, () -> pause.before(() -> first.addOne(article)))));
        boolean mayAbort = setup == Cluster.Setup.SNAPSHOT_ISOLATION && race.before() == Before.READ;

        // Another node's read cannot see the open claim. If that claim commits before this node's own, PostgreSQL
        // aborts.
        mayAbort |= database == TestDatabase.POSTGRESQL && cluster.hasSnapshots() && race.nodes() > 1;
        List<Optional<Integer>> results = runTogether(
                race, article, mayAbort, pause::release, stock -> stock.once(article, LockProgressTest::fail));

        assertThat(running.get()).isOne();
        assertThat(results.stream().flatMap(Optional::stream)).allMatch(total -> total == 1);
    }

    /** How a lock turns a call away. */
    enum Refusing {
        SKIP,
        REJECT;

        boolean run(Stock stock, String article, Callable<Integer> work) throws Exception {
            try {
                return this == SKIP ? stock.skip(article, work).isPresent() : stock.reject(article, work) > 0;
            } catch (OperationInProgressException taken) {
                return false;
            }
        }
    }

    /** When the other holder has the lock, relative to the caller's first step. */
    enum Holding {
        AFTER_THE_STEP,
        DURING_THE_STEP,
        /** The caller is also turned away once, before the holder ends. */
        DURING_A_FIRST_TRY
    }

    static Stream<Object[]> freeLocks() {
        List<Object[]> cases = new ArrayList<>();
        for (Refusing refusing : Refusing.values()) {
            for (Before before : Before.values()) {
                for (Holding holding : Holding.values()) {
                    cases.add(new Object[] {refusing, before, holding, true});
                    cases.add(new Object[] {refusing, before, holding, false});
                }
            }
        }
        return cases.stream();
    }

    @ParameterizedTest
    @MethodSource("freeLocks")
    void lockThatIsFreeAgain_isTaken_unlessTheDatabaseAbortsTheCaller(
            Refusing refusing, Before before, Holding holding, boolean isHolderJoined) throws Exception {
        String article = cluster.newArticle();
        Stock stock = cluster.stock(0);
        Stock other = cluster.stock(1);
        assertThat(refusing.run(stock, article, () -> stock.addOne(article))).isTrue();
        Step firstStep = prepareStep(before, stock, article);
        Pause held = new Pause();
        Pause ready = new Pause();
        Callable<Boolean> hold = () -> call(
                other,
                isHolderJoined,
                any -> refusing.run(other, article, () -> held.before(() -> other.addOne(article))));
        Callable<Boolean> ask = () -> stock.inTransaction(() -> {
            firstStep.take();
            if (holding == Holding.DURING_A_FIRST_TRY) {
                assertThat(refusing.run(stock, article, LockProgressTest::fail)).isFalse();
            }
            return ready.before(() -> refusing.run(stock, article, () -> stock.addOne(article)));
        });
        boolean isAfter = holding == Holding.AFTER_THE_STEP;
        Caller<Boolean> earlier = isAfter ? ready.holds(ask) : held.holds(hold);
        Caller<Boolean> later = isAfter ? held.holds(hold) : ready.holds(ask);
        held.release();
        assertThat((isAfter ? later : earlier).get()).isTrue();

        ready.release();
        boolean mayAbort = cluster.hasSnapshots()
                && (cluster.isInnoDb() ? setup == Cluster.Setup.SNAPSHOT_ISOLATION : beginsSnapshot(before, holding));
        Optional<Boolean> hasRun = outcomeOf(isAfter ? earlier : later, mayAbort);
        assertThat(hasRun).as("a free lock is never turned away").isNotEqualTo(Optional.of(false));
        assertThat(cluster.thirdNode().readTotal(article)).isEqualTo(hasRun.isPresent() ? 3 : 2);
    }

    private static boolean beginsSnapshot(Before before, Holding holding) {
        return holding == Holding.DURING_A_FIRST_TRY || before != Before.NOTHING;
    }

    private interface Step {
        void take() throws Exception;
    }

    private interface Use<T> {
        T of(Stock stock) throws Exception;
    }

    private static <T> T fail() {
        throw new IllegalStateException("The call fails as planned");
    }

    private static <T> T call(Stock stock, boolean isJoined, Use<T> use) throws Exception {
        return isJoined ? stock.inTransaction(() -> use.of(stock)) : use.of(stock);
    }

    /** The last use of a key decides whether a claim or a reservation has written its row, so both kinds occur. */
    private String prepareKey(Race race) throws Exception {
        String article = cluster.newArticle();
        boolean isJoined = race.callers() == 2;
        Use<Integer> use = stock -> stock.await(article, () -> stock.addOne(article));
        switch (race.key()) {
            case NEW -> {}
            case USED -> {
                call(cluster.stock(1), isJoined, use);
                call(cluster.stock(0), isJoined, use);
            }
            case USED_ON_ANOTHER_NODE -> call(cluster.thirdNode(), isJoined, use);
            case PAST_ITS_RETENTION -> {
                call(cluster.stock(0), isJoined, use);
                cluster.updateRecords(article, "expires_at = 1");
            }
            case WITH_AN_EXPIRED_LEASE -> {
                call(cluster.stock(0), false, use);
                cluster.updateRecords(article, "state = 'P', lease_until = 1");
            }
            case RELEASED_BY_A_FAILURE -> {
                call(cluster.stock(0), isJoined, use);
                assertThatThrownBy(() -> cluster.stock(0).await(article, LockProgressTest::fail))
                        .isInstanceOf(IllegalStateException.class);
            }
        }
        return article;
    }

    private Step prepareStep(Before before, Stock stock, String article) throws Exception {
        String other = cluster.newArticle();
        if (before == Before.ANOTHER_LOCK) {
            stock.inTransaction(() -> stock.await(other, () -> 0));
        }
        return switch (before) {
            case NOTHING -> () -> {};
            case WRITE -> () -> stock.setTotal(other, 1);
            case READ -> () -> stock.readTotal(article);
            case ANOTHER_LOCK -> () -> stock.await(other, () -> 0);
        };
    }

    /**
     * Lets all callers take their first step, and then ask at once. Returns each caller's result, which is empty if it
     * has lost its transaction, and was allowed to.
     */
    private List<Optional<Integer>> runTogether(
            Race race, String article, boolean mayBeRejected, Step whenAllAsk, Use<Integer> use) throws Exception {
        CountDownLatch ready = new CountDownLatch(race.callers());
        List<Caller<Integer>> callers = new ArrayList<>();
        for (int caller = 0; caller < race.callers(); caller++) {
            Stock stock = cluster.stock(caller % race.nodes());
            boolean isJoined = race.joined().includes(caller);
            Step firstStep = prepareStep(isJoined ? race.before() : Before.NOTHING, stock, article);
            callers.add(new Caller<>(() -> call(stock, isJoined, any -> {
                firstStep.take();
                ready.countDown();
                Pause.await(ready);
                return use.of(stock);
            })));
        }
        callers.forEach(Caller::untilItWaits);
        whenAllAsk.take();
        List<Optional<Integer>> results = new ArrayList<>();
        for (int caller = 0; caller < race.callers(); caller++) {
            results.add(outcomeOf(callers.get(caller), race.joined().includes(caller) && mayBeRejected));
        }
        return results;
    }

    /** Outside InnoDB, even the try to take the lock begins a snapshot. A node tries only if none of its calls has it. */
    private boolean mayLockBeStale(Race race) {
        boolean abortsForSnapshot = cluster.isInnoDb()
                ? setup == Cluster.Setup.SNAPSHOT_ISOLATION && race.before() == Before.READ
                : race.before() != Before.NOTHING || race.nodes() > 1;
        return cluster.hasSnapshots() && abortsForSnapshot;
    }

    /**
     * A duplicate reads past its snapshot, unless the database aborts its transaction for that. And a portable claim
     * must roll back if a reservation takes the key while the claim tests the lock, because it may have locked that row.
     */
    private boolean mayDuplicateBeRejected(Race race, boolean isFirstJoined) {
        if (database.isPortable()) {
            return isFirstJoined && race.joined() == Joined.MIXED;
        }
        boolean mayAbort = setup == Cluster.Setup.SNAPSHOT_ISOLATION && race.before() == Before.READ;
        return cluster.hasSnapshots() && (mayAbort || !cluster.isInnoDb());
    }

    /**
     * On a busy machine, a waiter can block a reservation for so long that this reinstates the row. Another waiter that
     * then locks the row is rolled back, as {@code ReservingHolderTest} shows. That counts only if this case has logged
     * a reinstatement.
     */
    private boolean hasMetAReinstatedRow(TransactionLostException lost) {
        return cluster.hasSnapshots()
                && String.valueOf(lost.getCause()).endsWith("The claim has locked the row of a running call")
                && log.said().stream().anyMatch(line -> line.contains("the row is reinstated"));
    }

    private <T> Optional<T> outcomeOf(Caller<T> caller, boolean mayBeRejected) throws Exception {
        try {
            return Optional.of(caller.get());
        } catch (TransactionLostException rejected) {
            if (hasMetAReinstatedRow(rejected)) {
                return Optional.empty();
            }
            if (!mayBeRejected) {
                throw rejected;
            }
            if (setup == Cluster.Setup.SNAPSHOT_ISOLATION
                    && rejected.getMessage().contains("could not be recorded")) {
                // The work's own conflict has rolled back the whole transaction, and the lock's record with it.
                assertThat(rejected).cause().isInstanceOf(SQLException.class);
            } else {
                assertThat(rejected)
                        .hasMessageContaining(cluster.hasSnapshots() ? "READ COMMITTED" : "The method did not run");
            }
            return Optional.empty();
        } catch (SQLException conflict) {
            // H2, and MariaDB with snapshot isolation, reject the work's own access to a row that has changed since.
            if (!mayBeRejected || !(database == TestDatabase.H2 || setup == Cluster.Setup.SNAPSHOT_ISOLATION)) {
                throw conflict;
            }
            return Optional.empty();
        }
    }
}
