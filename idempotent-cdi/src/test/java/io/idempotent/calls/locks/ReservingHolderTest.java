// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.locks;

import java.util.List;

import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.idempotent.IdempotencyException;
import io.idempotent.LeaseLostException;
import io.idempotent.TransactionLostException;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AutoClose;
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
 * A lock on MariaDB and MySQL behind a holder that has a transaction of its own, and so has reserved the key. The waiter
 * sees what that holder has written, and never keeps it from committing.
 */
@Tag("slow")
@Tag("mariadb")
@ParameterizedClass
@DatabaseSource({"MARIADB, READ_COMMITTED", "MARIADB, REPEATABLE_READ", "MARIADB, SERIALIZABLE"})
class ReservingHolderTest {
    @Parameter(0)
    TestDatabase database;

    @Parameter(1)
    TransactionIsolation isolation;

    @AutoClose
    private final LogBook log = LogBook.open();

    @AutoClose
    private Cluster cluster;

    private final Pause held = new Pause();
    private Stock stock;
    private Stock otherNode;
    private String article;
    private String other;

    @BeforeEach
    void start() throws Exception {
        cluster = new Cluster(database, isolation, Cluster.Setup.PLAIN);
        stock = cluster.stock(0);
        otherNode = cluster.stock(1);
        article = cluster.newArticle();
        other = cluster.newArticle();
    }

    private int addOne(Stock node) throws Exception {
        return node.await(article, () -> node.addOne(article));
    }

    private Caller<Integer> holdOnOtherNode() throws Exception {
        return held.holds(() -> otherNode.await(article, () -> held.before(() -> otherNode.addOne(article))));
    }

    /** The caller reads first, which begins its snapshot. */
    private Caller<Integer> waitInTransaction() {
        return new Caller<>(() -> stock.inTransaction(() -> {
                    stock.readTotal(other);
                    return addOne(stock);
                }))
                .untilItWaits();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waiterThatHasReadWhileTheHolderRan_runs(boolean routesByThread) throws Exception {
        // At SERIALIZABLE, the ordinary claim of a routed datasource would lock the holder's row, and give up.
        if (routesByThread && isolation != TransactionIsolation.SERIALIZABLE) {
            showSecondDatabase();
        }
        addOne(stock);
        Caller<Integer> holder = holdOnOtherNode();
        Caller<Integer> waiter = waitInTransaction();
        held.release();

        assertThat(List.of(holder.get(), waiter.get())).containsExactly(2, 3);
    }

    /** From now on, the first node takes its datasource for one that routes by the thread. */
    private void showSecondDatabase() {
        assertThatThrownBy(() -> stock.inTransaction(() -> stock.inOtherDatabase(() -> stock.once(other, () -> 0))))
                .isInstanceOf(IdempotencyException.class);
        assertThat(log.warnings()).anyMatch(warning -> warning.startsWith("IDEMPOTENT-253"));
    }

    /** A snapshot of the waiter shows a free row, which the holder has taken over since. */
    @Test
    void waiterThatHasReadBeforeTheHolderBegan_doesNotBlockIt() throws Exception {
        addOne(stock);
        Pause hasRead = new Pause();
        Caller<Integer> waiter = hasRead.holds(() -> stock.inTransaction(() -> {
            stock.readTotal(other);
            return hasRead.before(() -> addOne(stock));
        }));
        Caller<Integer> holder = holdOnOtherNode();
        hasRead.release();
        waiter.untilItWaits();
        held.release();

        assertThat(List.of(holder.get(), waiter.get())).containsExactly(2, 3);
    }

    /** The waiter's node remembers the row as retired, so the waiter locks it although the holder has reserved it. */
    @Test
    void waiterThatLocksAReinstatedRow_givesItBack_orIsRolledBack() throws Exception {
        stock.inTransaction(() -> addOne(stock));
        cluster.updateRecords(article, "attempt = 1, ask_at = NULL");
        Caller<Integer> holder = holdOnOtherNode();
        Caller<Integer> waiter = waitInTransaction();
        held.release();

        assertThat(holder.get()).isEqualTo(2);
        if (cluster.hasSnapshots()) {
            assertThatThrownBy(waiter::get).isInstanceOf(TransactionLostException.class);
        } else {
            assertThat(waiter.get()).isEqualTo(3);
        }
    }

    @Test
    void lockWhoseLeaseHasExpired_isTakenOver() throws Exception {
        Caller<Integer> holder = held.holds(() -> otherNode.reject(article, () -> held.before(() -> 0)));
        cluster.updateRecords(article, "lease_until = 1");

        assertThat(stock.inTransaction(() -> stock.reject(article, () -> stock.addOne(article))))
                .isOne();

        held.release();
        assertThatThrownBy(holder::get).isInstanceOf(LeaseLostException.class);
    }
}
