// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.locks;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.idempotent.IdempotencyException;
import io.idempotent.LeaseLostException;
import io.idempotent.OperationInProgressException;
import io.idempotent.TransactionLostException;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * A waiting lock on MariaDB and MySQL at their default isolation level, behind a holder that has a transaction of its
 * own. The waiter either sees what that holder has written, or is rejected. It never keeps the holder from committing.
 */
@Tag("slow")
@Tag("mariadb")
@ParameterizedClass
@DatabaseSource("MARIADB")
class StaleWaitersTest {
    @Parameter
    TestDatabase database;

    @AutoClose
    private final LogBook log = LogBook.open();

    @AutoClose
    private Cluster cluster;

    private final Pause held = new Pause();
    private Stock stock;
    private Stock otherNode;
    private String article;

    @BeforeEach
    void start() throws Exception {
        start(TransactionIsolation.REPEATABLE_READ);
    }

    private void start(TransactionIsolation isolation) throws Exception {
        cluster = new Cluster(database, isolation, Cluster.Setup.PLAIN);
        stock = cluster.stock(0);
        otherNode = cluster.stock(1);
        article = cluster.newArticle();
    }

    /** How the work reads its counter. The lock of {@link #FOR_UPDATE} suppresses the check of the snapshot. */
    enum Reading {
        PLAIN,
        FOR_UPDATE;

        <T> T lock(Stock node, String article, Callable<T> work) throws Exception {
            return this == PLAIN ? node.await(article, work) : node.awaitCarefully(article, work);
        }

        int addOne(Stock node, String article) throws Exception {
            return lock(node, article, () -> this == PLAIN ? node.addOne(article) : node.addOneForUpdate(article));
        }
    }

    private Caller<Integer> holdOnOtherNode(Reading reading) throws Exception {
        return held.holds(() -> reading.lock(otherNode, article, () -> held.before(() -> otherNode.addOne(article))));
    }

    private Caller<Integer> waitInTransaction(Reading reading, Callable<?> before) {
        return new Caller<>(() -> stock.inTransaction(() -> {
                    before.call();
                    return reading.addOne(stock, article);
                }))
                .untilItWaits();
    }

    private void assertRejectedAsStale(Caller<Integer> waiter) {
        assertThatThrownBy(waiter::get).isInstanceOf(TransactionLostException.class);
        assertThat(log.warnings())
                .filteredOn(warning -> warning.startsWith("IDEMPOTENT-735"))
                .singleElement()
                .asString()
                .contains("READ COMMITTED")
                .doesNotContain(article);
    }

    @ParameterizedTest
    @CsvSource({"PLAIN, false", "PLAIN, true", "FOR_UPDATE, false", "FOR_UPDATE, true"})
    void waiterThatHasReadWhileTheHolderRan_isRejected_unlessItsCheckIsSuppressed(
            Reading reading, boolean routesByThread) throws Exception {
        if (routesByThread) {
            showSecondDatabase();
        }
        Caller<Integer> holder = holdOnOtherNode(reading);
        Caller<Integer> waiter = waitInTransaction(reading, () -> stock.readTotal(article));
        held.release();

        assertThat(holder.get()).isOne();
        if (reading == Reading.PLAIN) {
            assertRejectedAsStale(waiter);
            waiter = waitInTransaction(reading, () -> "a retry that has done nothing");
        }
        assertThat(waiter.get()).isEqualTo(2);
    }

    /** From now on, the first node takes its datasource for one that routes by the thread. */
    private void showSecondDatabase() throws Exception {
        String other = cluster.newArticle();
        assertThatThrownBy(() -> stock.inTransaction(() -> stock.inOtherDatabase(() -> stock.once(other, () -> 0))))
                .isInstanceOf(IdempotencyException.class);
        assertThat(log.warnings()).anyMatch(warning -> warning.startsWith("IDEMPOTENT-253"));
    }

    @Test
    void waiterThatHasReadWhileTheHolderRan_runs_ifThatHolderRollsBack() throws Exception {
        Caller<Integer> holder = held.holds(() -> otherNode.await(
                article,
                () -> held.before(() -> {
                    otherNode.addOne(article);
                    throw new IllegalStateException("The call fails as planned");
                })));
        Caller<Integer> waiter = waitInTransaction(Reading.PLAIN, () -> stock.readTotal(article));
        held.release();

        assertThatThrownBy(holder::get).isInstanceOf(IllegalStateException.class);
        assertThat(waiter.get()).isOne();
    }

    @Test
    void waiterThatHasReadWhileTheHolderRan_isRejected_ifThatHolderFailsWithoutATransaction() throws Exception {
        Caller<Integer> holder = held.holds(() -> otherNode.awaitWithoutTransaction(
                article,
                () -> held.before(() -> {
                    otherNode.addOne(article);
                    throw new IllegalStateException("The call fails as planned");
                })));
        Caller<Integer> waiter = new Caller<>(() -> stock.inTransaction(() -> {
                    stock.readTotal(article);
                    return stock.awaitWithoutTransaction(article, () -> stock.addOne(article));
                }))
                .untilItWaits();
        held.release();

        assertThatThrownBy(holder::get).isInstanceOf(IllegalStateException.class);
        assertRejectedAsStale(waiter);
    }

    /** A transaction that outlasts the holder's lease sees that lease as expired, whether or not the holder has crashed. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lockWhoseSnapshotShowsAnExpiredLease_runsOnlyIfThatHolderHasNotCommitted(boolean commits) throws Exception {
        Caller<Integer> holder =
                held.holds(() -> otherNode.reject(article, () -> held.before(() -> otherNode.addOne(article))));
        cluster.updateRecords(article, "lease_until = 1");

        Callable<Integer> caller = () -> stock.inTransaction(() -> {
            stock.readTotal(article);
            if (commits) {
                held.release();
                holder.get();
            }
            return stock.reject(article, () -> stock.addOne(article));
        });

        if (commits) {
            assertThatThrownBy(caller::call).isInstanceOf(OperationInProgressException.class);
        } else {
            assertThat(caller.call()).isOne();
            held.release();
            assertThatThrownBy(holder::get).isInstanceOf(LeaseLostException.class);
        }
        assertThat(stock.readTotal(article)).isOne();
    }

    /** The kinds of lock that do not wait. */
    enum Rejecting {
        TRANSACTIONAL,
        IN_A_BATCH,
        WITHOUT_TRANSACTION;

        int lock(Stock node, String article, Callable<Integer> work) throws Exception {
            return switch (this) {
                case TRANSACTIONAL -> node.reject(article, work);
                case IN_A_BATCH -> node.rejectOrRunBatch(article, work);
                case WITHOUT_TRANSACTION -> node.rejectWithoutTransaction(article, work);
            };
        }
    }

    /** Only a holder without a transaction leaves its write behind, which the caller's snapshot misses. */
    @ParameterizedTest
    @CsvSource({
        "TRANSACTIONAL, false",
        "TRANSACTIONAL, true",
        "IN_A_BATCH, false",
        "WITHOUT_TRANSACTION, false",
        "WITHOUT_TRANSACTION, true"
    })
    void lockWhoseSnapshotShowsAnExpiredLease_runsAfterThatHoldersFailure_onlyIfItHasRolledBack(
            Rejecting kind, boolean routesByThread) throws Exception {
        if (routesByThread) {
            showSecondDatabase();
        }
        Callable<Integer> fail = () -> held.before(() -> {
            otherNode.addOne(article);
            throw new IllegalStateException("The call fails as planned");
        });
        Caller<Integer> holder = held.holds(() -> kind.lock(otherNode, article, fail));
        cluster.updateRecords(article, "lease_until = 1");

        Callable<Integer> caller = () -> stock.inTransaction(() -> {
            stock.readTotal(article);
            held.release();
            assertThatThrownBy(holder::get).isInstanceOf(IllegalStateException.class);
            return kind.lock(stock, article, () -> stock.addOne(article));
        });

        if (kind != Rejecting.WITHOUT_TRANSACTION) {
            assertThat(caller.call()).isOne();
        } else {
            assertThatThrownBy(caller::call).isInstanceOf(OperationInProgressException.class);
        }
        assertThat(stock.readTotal(article)).isOne();
    }

    /** The node does not know the row of the first lock, so the check of that lock begins the snapshot for good. */
    @Test
    void secondLockOfATransaction_isRejected_ifTheCheckOfTheFirstHasBegunTheSnapshot() throws Exception {
        String first = cluster.newArticle();
        otherNode.inTransaction(() -> otherNode.await(first, () -> 0));
        Caller<Integer> holder = holdOnOtherNode(Reading.PLAIN);
        Caller<Integer> waiter = waitInTransaction(Reading.PLAIN, () -> stock.await(first, () -> 0));
        held.release();

        assertThat(holder.get()).isOne();
        assertRejectedAsStale(waiter);
        assertThat(stock.readTotal(article)).isOne();
    }

    @Test
    void secondLockOfATransaction_seesTheHoldersWrites_ifTheNodeKnowsTheFirst() throws Exception {
        String first = cluster.newArticle();
        stock.inTransaction(() -> stock.await(first, () -> 0));
        Caller<Integer> holder = holdOnOtherNode(Reading.PLAIN);
        Caller<Integer> waiter = waitInTransaction(Reading.PLAIN, () -> stock.await(first, () -> 0));
        held.release();

        assertThat(List.of(holder.get(), waiter.get())).containsExactly(1, 2);
    }

    /** The waiter has the pool's last connection, so the library's read on a second one is late. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waiterThatHasDoneNothing_seesTheHoldersWrites_althoughThePoolWasFull(boolean knowsKey) throws Exception {
        Reading.PLAIN.addOne(knowsKey ? stock : otherNode, article);
        Caller<Integer> holder = holdOnOtherNode(Reading.PLAIN);
        Runnable freePool = cluster.occupyConnections(Cluster.CONNECTIONS - 1);
        Caller<Integer> waiter = new Caller<>(() -> stock.inTransaction(() -> Reading.PLAIN.addOne(stock, article)))
                .untilItIsIn("RecordReads");
        Eventually.pause(Duration.ofMillis(700));
        freePool.run();
        waiter.untilItWaits();
        held.release();

        assertThat(holder.get()).isEqualTo(2);
        assertThat(waiter.get()).isEqualTo(3);
    }

    /** A transaction that has written cannot drop a snapshot, so the library must not read in it. */
    @Test
    void waiterThatHasWritten_seesTheHoldersWrites_afterAnotherCallsLateRead() throws Exception {
        String other = cluster.newArticle();
        Reading.PLAIN.addOne(stock, other);
        Reading.PLAIN.addOne(stock, article);
        Runnable freePool = cluster.occupyConnections(Cluster.CONNECTIONS - 1);
        stock.inTransaction(() -> Reading.PLAIN.addOne(stock, other));
        freePool.run();
        Eventually.holds(Caller.TIMEOUT, () -> !Caller.isAnyThreadIn("RecordReads"));

        Caller<Integer> holder = holdOnOtherNode(Reading.PLAIN);
        Caller<Integer> waiter = waitInTransaction(Reading.PLAIN, () -> stock.addOneForUpdate(other));
        held.release();

        assertThat(holder.get()).isEqualTo(2);
        assertThat(waiter.get()).isEqualTo(3);
    }

    /** The waiter's snapshot shows a free row, which the holder has taken over since. */
    @ParameterizedTest
    @EnumSource
    void waiterWithoutASecondConnection_doesNotBlockTheHolder(Reading reading) throws Exception {
        reading.addOne(stock, article);
        Runnable freePool = cluster.occupyConnections(Cluster.CONNECTIONS - 1);
        Pause hasRead = new Pause();
        Caller<Integer> waiter = hasRead.holds(() -> stock.inTransaction(() -> {
            stock.readTotal(article);
            return hasRead.before(() -> reading.addOne(stock, article));
        }));
        Caller<Integer> holder = holdOnOtherNode(reading);
        hasRead.release();
        waiter.untilItWaits();
        freePool.run();
        held.release();

        assertThat(holder.get()).isEqualTo(2);
        assertThatThrownBy(waiter::get).isInstanceOf(TransactionLostException.class);
    }

    /** The waiter's node remembers the row as retired, so the waiter locks it although the holder has reserved it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waiterThatLocksAReinstatedRow_doesNotBlockTheHolder_andRunsIfItHasDoneNothing(boolean hasWritten)
            throws Exception {
        String other = cluster.newArticle();
        stock.inTransaction(() -> Reading.PLAIN.addOne(stock, article));
        cluster.updateRecords(article, "attempt = 1, ask_at = NULL");
        Caller<Integer> holder = holdOnOtherNode(Reading.PLAIN);
        Caller<Integer> waiter = waitInTransaction(Reading.PLAIN, () -> hasWritten ? stock.addOneForUpdate(other) : 0);
        held.release();

        assertThat(holder.get()).isEqualTo(2);
        if (hasWritten) {
            assertRejectedAsStale(waiter);
        } else {
            assertThat(waiter.get()).isEqualTo(3);
        }
    }

    /** At this level, the read in the waiter's transaction locks the holder's row. */
    @Test
    void waiterWithoutASecondConnection_givesUpAtSerializable() throws Exception {
        cluster.close();
        start(TransactionIsolation.SERIALIZABLE);
        String other = cluster.newArticle();
        Reading.PLAIN.addOne(stock, article);
        Caller<Integer> holder = holdOnOtherNode(Reading.PLAIN);
        Runnable freePool = cluster.occupyConnections(Cluster.CONNECTIONS - 1);

        Caller<Integer> waiter = waitInTransaction(Reading.PLAIN, () -> stock.addOne(other));
        freePool.run();
        held.release();

        assertThat(holder.get()).isEqualTo(2);
        assertThatThrownBy(waiter::get).isInstanceOf(OperationInProgressException.class);
        assertThat(log.warnings()).anyMatch(warning -> warning.matches("IDEMPOTENT-730.*SERIALIZABLE.*"));
    }

    @Test
    void callerThatIsInterruptedWhileItAwaitsASecondConnection_doesNotRun() throws Exception {
        Reading.PLAIN.addOne(otherNode, article);
        Runnable freePool = cluster.occupyConnections(Cluster.CONNECTIONS - 1);
        Caller<Integer> waiter = new Caller<>(() -> stock.inTransaction(() -> Reading.PLAIN.addOne(stock, article)));
        waiter.untilItIsIn("RecordReads").interrupt();

        assertThatThrownBy(waiter::get).isInstanceOf(OperationInProgressException.class);
        freePool.run();
        assertThat(otherNode.readTotal(article)).isOne();
    }
}
