// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.locks;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.idempotent.IdempotencyContext;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A lock ends with its transaction, although a task or an observer keeps the holder's thread busy after that. */
@Tag("slow")
@Tag("mariadb")
@ParameterizedClass
@DatabaseSource({
    "MARIADB, READ_COMMITTED, PLAIN",
    "POSTGRESQL, READ_COMMITTED, PLAIN",
    "H2, READ_COMMITTED, REDIS_IN_FRONT",
    "H2, READ_COMMITTED, REDIS_ALONE"
})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LockEndTest {
    @Parameter(0)
    TestDatabase database;

    @Parameter(1)
    TransactionIsolation isolation;

    @Parameter(2)
    Cluster.Setup setup;

    private Cluster cluster;
    private Stock stock;

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void start() throws Exception {
        cluster = new Cluster(database, isolation, setup);
        stock = cluster.stock(0);
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void stop() {
        cluster.close();
    }

    enum LaterWork {
        TASK_AFTER_COMMIT,
        OBSERVER_AFTER_COMMIT,
        OBSERVER_AFTER_ROLLBACK
    }

    static Stream<Object[]> cases() {
        List<Object[]> cases = new ArrayList<>();
        for (LaterWork work : LaterWork.values()) {
            for (int node = 0; node < 2; node++) {
                cases.add(new Object[] {work, node, false});
                cases.add(new Object[] {work, node, true});
            }
        }
        return cases.stream();
    }

    private int addOneAndSchedule(String article, LaterWork work, Runnable later) throws Exception {
        int total = stock.addOne(article);
        if (work == LaterWork.TASK_AFTER_COMMIT) {
            stock.runAfterCommit(later);
        } else {
            stock.observeCompletion(later);
        }
        if (work == LaterWork.OBSERVER_AFTER_ROLLBACK) {
            throw new IllegalStateException("The call fails as planned");
        }
        return total;
    }

    @ParameterizedTest
    @MethodSource("cases")
    void nextCaller_runsBesideTheLaterWork_andKeepsTheLockWhenThatWorkEnds(
            LaterWork work, int nextNode, boolean isHolderJoined) throws Exception {
        String article = cluster.newArticle();
        Stock next = cluster.stock(nextNode);
        Pause later = new Pause();
        Pause inside = new Pause();
        Runnable pauseLater = new FutureTask<>(() -> later.before(() -> 0));
        Callable<Integer> first = () -> stock.await(article, () -> addOneAndSchedule(article, work, pauseLater));

        try (LogBook log = LogBook.open()) {
            Caller<Integer> holder = later.holds(isHolderJoined ? () -> stock.inTransaction(first) : first);
            Caller<Integer> second =
                    inside.holds(() -> next.await(article, () -> inside.before(() -> next.addOne(article))));
            later.release();
            boolean commits = work != LaterWork.OBSERVER_AFTER_ROLLBACK;
            if (commits) {
                assertThat(holder.get()).isOne();
            } else {
                assertThatThrownBy(holder::get).hasMessage("The call fails as planned");
            }
            Stock thirdNode = cluster.thirdNode();
            Caller<Integer> third =
                    new Caller<>(() -> thirdNode.await(article, () -> thirdNode.addOne(article))).untilItWaits();
            inside.release();

            assertThat(List.of(second.get(), third.get())).isEqualTo(commits ? List.of(2, 3) : List.of(1, 2));
            assertThat(log.warnings()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void isOwner_isFalseOnceTheLockIsReleased(boolean isJoined) throws Exception {
        List<Boolean> seen = new CopyOnWriteArrayList<>();
        String article = cluster.newArticle();
        Callable<IdempotencyContext> call = () -> stock.await(article, () -> {
            IdempotencyContext context = stock.captureContext();
            seen.add(context.isOwner());
            stock.runAfterCommit(() -> seen.add(context.isOwner()));
            return context;
        });

        IdempotencyContext ended = isJoined ? stock.inTransaction(call) : call.call();

        assertThat(seen).as("in the method, and in a task after its commit").containsExactly(true, false);
        assertThat(ended.isOwner()).isFalse();
    }

    @Test
    void taskThatWantsTheSameLock_waitsForTheNextHolder() throws Exception {
        String article = cluster.newArticle();
        Pause later = new Pause();
        Pause inside = new Pause();
        FutureTask<Integer> task =
                new FutureTask<>(() -> later.before(() -> stock.await(article, () -> stock.addOne(article))));
        Caller<Integer> holder = later.holds(
                () -> stock.await(article, () -> addOneAndSchedule(article, LaterWork.TASK_AFTER_COMMIT, task)));
        Caller<Integer> second =
                inside.holds(() -> stock.await(article, () -> inside.before(() -> stock.addOne(article))));
        later.release();
        holder.untilItWaits();
        inside.release();

        assertThat(List.of(holder.get(), second.get(), task.get())).containsExactly(1, 2, 3);
    }
}
