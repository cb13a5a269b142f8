// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.locks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;

import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.idempotent.OperationInProgressException;
import io.idempotent.internal.store.sql.Row.FencingToken;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Correct programs that a line of waiters or a retired row could harm. Each test has its own tables, so that its keys
 * are neighbours in the index of the digests.
 */
@Tag("slow")
@Tag("mariadb")
@ParameterizedClass
@DatabaseSource({"MARIADB, READ_COMMITTED", "MARIADB, REPEATABLE_READ", "POSTGRESQL, READ_COMMITTED"})
class UnharmedWaitersTest {
    /** A holder works for longer than MySQL's shortest lock wait, so that several inserts could wait for its row. */
    private static final Duration LONG_WORK = Duration.ofMillis(1900);

    /** The pool stays full for long enough that two waiters in a row count as hanging. */
    private static final Duration POOL_SHORTAGE = Duration.ofMillis(800);

    @Parameter(0)
    TestDatabase database;

    @Parameter(1)
    TransactionIsolation isolation;

    private Cluster cluster;
    private Stock stock;
    private Stock otherNode;
    private String article;

    @BeforeEach
    void start() throws Exception {
        cluster = new Cluster(database, isolation, Cluster.Setup.PLAIN);
        stock = cluster.stock(0);
        otherNode = cluster.stock(1);
        article = cluster.newArticle();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void freeLock_isTakenBesideAnOpenTransactionWithOtherKeys_andItsFencingTokenGrows(boolean areReplays)
            throws Exception {
        List<Long> tokens = new ArrayList<>();
        Callable<Boolean> reserve = () -> stock.await(article, () -> tokens.add(stock.readFencingToken()));
        reserve.call();
        reserve.call();
        stock.inTransaction(() -> stock.await(article, () -> 0));
        if (areReplays) {
            callOtherKeys(otherNode);
        }
        Pause open = new Pause();
        Caller<Integer> unrelated = open.holds(() -> stock.inTransaction(() -> {
            callOtherKeys(stock);
            return open.before(() -> 0);
        }));

        reserve.call();
        reserve.call();
        open.release();
        unrelated.get();
        stock.inTransaction(() -> stock.await(article, () -> 0));
        reserve.call();

        assertThat(tokens).hasSize(5).isSorted().doesNotHaveDuplicates();
    }

    private static void callOtherKeys(Stock node) throws Exception {
        for (int key = 0; key < 60; key++) {
            assertThat(node.once("other-" + key, () -> 1)).isOne();
        }
    }

    @Test
    void freeLock_isTakenBesideAWaiterThatHasGivenUp_onANodeThatDidNotKnowTheKey() throws Exception {
        Callable<Integer> addOne = () -> otherNode.awaitBriefly(article, () -> otherNode.addOne(article));
        otherNode.inTransaction(addOne);
        Pause held = new Pause();
        Pause open = new Pause();
        Caller<Integer> holder = held.holds(() ->
                otherNode.inTransaction(() -> otherNode.awaitBriefly(article, () -> held.before(() -> 0))));
        Caller<Integer> impatient = open.holds(() -> stock.inTransaction(() -> {
            assertThatThrownBy(() -> stock.awaitBriefly(article, () -> 0))
                    .isInstanceOf(OperationInProgressException.class);
            return open.before(() -> 0);
        }));
        held.release();
        holder.get();

        assertThat(addOne.call()).isEqualTo(2);
        assertThat(otherNode.inTransaction(addOne)).isEqualTo(3);
        open.release();
        impatient.get();
    }

    @Test
    void freeLock_isTakenWhileThePurgeDeletesItsRow() throws Exception {
        Callable<Integer> addOne = () -> stock.reject(article, () -> stock.addOne(article));
        addOne.call();
        cluster.updateRecords(article, "expires_at = 1, attempt = " + FencingToken.MAX_ATTEMPT);
        Pause uncommitted = new Pause();
        Caller<Integer> purge = uncommitted.holds(() -> cluster.thirdNode().inTransaction(() -> {
            cluster.deleteRecords(article);
            return uncommitted.before(() -> 0);
        }));

        Caller<Integer> caller = new Caller<>(addOne).untilItIsIn("ReservationWriter");
        uncommitted.release();

        purge.get();
        assertThat(caller.get()).isEqualTo(2);
    }

    @Test
    void waiterWhoseRowWasReplaced_readsWhatTheHolderWrites() throws Exception {
        stock.inTransaction(() -> stock.await(article, () -> stock.addOne(article)));
        Pause held = new Pause();
        Caller<Integer> holder =
                held.holds(() -> otherNode.await(article, () -> held.before(() -> otherNode.addOne(article))));
        String written = cluster.newArticle();
        Caller<Integer> waiter = new Caller<>(() -> stock.inTransaction(() -> {
                    stock.setTotal(written, 1);
                    return stock.await(article, () -> stock.addOne(article));
                }))
                .untilItWaits();
        held.release();

        assertThat(holder.get()).isEqualTo(2);
        assertThat(waiter.get()).isEqualTo(3);
    }

    private static boolean isAdmitted(Callable<Integer> call) {
        try {
            return call.call() > 0;
        } catch (OperationInProgressException rejected) {
            return false;
        } catch (Exception other) {
            throw new AssertionError(other);
        }
    }

    /** The waiters hold the whole pool, and the holder needs a connection. It gets that of a waiter which gives up. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitersThatReserve_doNotExhaustThePoolForGood(boolean isLock) throws Exception {
        Pause held = new Pause();
        Caller<Integer> holder = held.holds(() -> stock.inTransaction(
                () -> callInNewTransaction(isLock, () -> held.before(() -> stock.addOne(article)))));
        List<Caller<Boolean>> waiters = new ArrayList<>();
        for (int waiter = 0; waiter < Cluster.CONNECTIONS; waiter++) {
            String written = cluster.newArticle();
            waiters.add(new Caller<>(() -> stock.inTransaction(() -> {
                        stock.setTotal(written, 1);
                        return isAdmitted(() -> callInNewTransaction(isLock, () -> 1));
                    }))
                    .untilItIsIn("DuplicateWait"));
        }
        held.release();

        assertThat(holder.get()).isOne();
        List<Boolean> admitted = new ArrayList<>();
        for (Caller<Boolean> waiter : waiters) {
            admitted.add(waiter.get());
        }
        assertThat(admitted).contains(true);
    }

    private int callInNewTransaction(boolean isLock, Callable<Integer> work) throws Exception {
        return isLock ? stock.awaitInNewTransaction(article, work) : stock.onceInNewTransaction(article, work);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void firstHolderRollsBackAfterLongWork_noWaiterLosesItsTransaction(boolean isJob) throws Exception {
        Stock holding = isJob ? stock : otherNode;
        Pause held = new Pause();
        Caller<Boolean> holder = held.holds(() -> holding.inTransaction(() -> callJobOrLock(
                holding,
                isJob,
                () -> held.before(() -> {
                    Eventually.pause(LONG_WORK);
                    throw new IllegalStateException("The call fails as planned");
                }))));
        List<Caller<Boolean>> waiters = new ArrayList<>();
        for (int waiter = 0; waiter < 3; waiter++) {
            String written = cluster.newArticle();
            waiters.add(new Caller<>(() -> stock.inTransaction(() -> {
                        stock.setTotal(written, 1);
                        return callJobOrLock(stock, isJob, () -> stock.addOneForUpdate(article));
                    }))
                    .untilItWaits());
        }
        held.release();

        assertThatThrownBy(holder::get).isInstanceOf(IllegalStateException.class);
        for (Caller<Boolean> waiter : waiters) {
            waiter.get();
        }
        assertThat(stock.readTotal(article)).isEqualTo(isJob ? 1 : 3);
    }

    /** The waiters pass each other while they hang at the pool. They must take turns again once they have connections. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void firstHolderRollsBackAfterThePoolWasFull_noWaiterLosesItsTransaction(boolean isLock) throws Exception {
        Pause held = new Pause();
        Caller<Integer> holder = held.holds(() -> otherNode.inTransaction(() -> callInThisTransaction(
                otherNode,
                isLock,
                () -> held.before(() -> {
                    Eventually.pause(LONG_WORK.multipliedBy(2));
                    throw new IllegalStateException("The call fails as planned");
                }))));
        Runnable freePool = cluster.occupyConnections(Cluster.CONNECTIONS);
        List<Caller<Integer>> waiters = new ArrayList<>();
        while (waiters.size() < 3) {
            waiters.add(new Caller<>(() -> stock.inTransaction(
                            () -> callInThisTransaction(stock, isLock, () -> stock.addOneForUpdate(article))))
                    .untilItIsIn("DuplicateWait"));
        }
        Eventually.pause(POOL_SHORTAGE);
        freePool.run();
        held.release();

        assertThatThrownBy(holder::get).isInstanceOf(IllegalStateException.class);
        for (Caller<Integer> waiter : waiters) {
            assertThat(waiter.get()).isPositive();
        }
        assertThat(stock.readTotal(article)).isEqualTo(isLock ? 3 : 1);
    }

    private int callInThisTransaction(Stock node, boolean isLock, Callable<Integer> work) throws Exception {
        return isLock ? node.await(article, work) : node.once(article, work);
    }

    private boolean callJobOrLock(Stock node, boolean isJob, Callable<Integer> work) throws Exception {
        if (isJob) {
            node.onceADay(article, work);
        } else {
            node.await(article, work);
        }
        return true;
    }

    @Test
    void concurrentDuplicatesInTransactionsThatWillRollBack_areAllReplayed() throws Exception {
        stock.onceInNewTransaction(article, () -> stock.addOne(article));
        CountDownLatch ready = new CountDownLatch(3);
        List<Caller<Integer>> callers = new ArrayList<>();
        while (callers.size() < 3) {
            callers.add(new Caller<>(() -> stock.inTransaction(() -> {
                stock.markForRollback();
                ready.countDown();
                Pause.await(ready);
                int replays = 0;
                for (int call = 0; call < 30; call++) {
                    replays += stock.onceInNewTransaction(article, () -> stock.addOne(article));
                }
                return replays;
            })));
        }

        for (Caller<Integer> caller : callers) {
            assertThat(caller.get()).isEqualTo(30);
        }
    }
}
