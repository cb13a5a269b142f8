// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.locks;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;

import io.idempotent.InvalidOperationException;
import io.idempotent.it.locks.app.Caller;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.testing.Eventually;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;

import static io.idempotent.it.locks.app.Caller.BATCH;
import static io.idempotent.it.locks.app.Caller.EJB_METHOD;
import static io.idempotent.it.locks.app.Caller.JOINED;
import static io.idempotent.it.locks.app.Caller.LOCKS_FIRST;
import static io.idempotent.it.locks.app.Caller.OWN_TRANSACTION;
import static io.idempotent.it.locks.app.Caller.READS_FIRST;
import static io.idempotent.it.locks.app.Caller.READS_FOR_UPDATE;
import static io.idempotent.it.locks.app.Caller.RECEIPT;
import static io.idempotent.it.locks.app.Caller.RECEIPT_IN_EJB;
import static io.idempotent.it.locks.app.Caller.UNCHECKED_IN_OWN_TRANSACTION;
import static io.idempotent.it.locks.app.Caller.WRITES_FIRST;
import static io.idempotent.it.locks.app.StockResource.RETURNED;
import static org.assertj.core.api.Assertions.assertThat;

/** Stages each order of events that the manual describes for its locks, on one or two nodes. */
final class LockRecipes {
    private static final int WAITERS = 4;
    private static final int NEW_KEYS = 12;

    /** In each list, the first caller holds the lock, and all of them wait for it. */
    private static final List<List<Caller>> RIVALS = List.of(
            List.of(EJB_METHOD),
            List.of(OWN_TRANSACTION),
            List.of(JOINED),
            List.of(RECEIPT),
            List.of(RECEIPT_IN_EJB),
            List.of(WRITES_FIRST),
            List.of(READS_FOR_UPDATE),
            List.of(JOINED, OWN_TRANSACTION),
            List.of(OWN_TRANSACTION, JOINED),
            List.of(READS_FIRST, OWN_TRANSACTION),
            List.of(OWN_TRANSACTION, RECEIPT_IN_EJB));

    private static final List<Caller> AT_ANY_LEVEL =
            List.of(EJB_METHOD, OWN_TRANSACTION, READS_FOR_UPDATE, UNCHECKED_IN_OWN_TRANSACTION);

    private final LockTraffic traffic;
    private final List<Http> nodes;
    private final Http first;
    private final Http last;
    private final ServerUnderTest lastServer;
    private final int poolSize;

    /** The server and the size of its pool are those of the last node. */
    LockRecipes(LockTraffic traffic, List<Http> nodes, ServerUnderTest lastServer, int poolSize) {
        this.lastServer = lastServer;
        this.poolSize = poolSize;
        this.traffic = traffic;
        this.nodes = nodes;
        this.first = nodes.get(0);
        this.last = nodes.get(nodes.size() - 1);
    }

    /** At this level, only a lock without a caller's transaction runs, or one that suppresses the rule. */
    List<DynamicTest> casesAtRepeatableRead() {
        List<DynamicTest> cases = new ArrayList<>();
        // This case also loads the classes, so that the later ones spend no part of their wait on that.
        cases.add(checked("a lone caller gets a new and a used key", () -> runAlone(AT_ANY_LEVEL)));
        cases.add(checked("a free lock in a caller's transaction is rejected", this::rejectAndLog));
        addRivals(cases, RIVALS.stream().filter(AT_ANY_LEVEL::containsAll).toList());
        cases.add(checked("two articles are locked without the rule", () -> takeTurnsOnTwo(READS_FOR_UPDATE)));
        for (Caller holder : List.of(READS_FOR_UPDATE, UNCHECKED_IN_OWN_TRANSACTION)) {
            cases.add(checked(
                    "a third lock without the rule waits behind " + holder,
                    () -> waitForLastLock(holder, READS_FOR_UPDATE, 3)));
        }
        return cases;
    }

    /** At this level, it does not matter what a transaction has done before it asks for a lock. */
    List<DynamicTest> casesAtReadCommitted() {
        List<DynamicTest> cases = new ArrayList<>();
        cases.add(checked("a lone caller gets a new and a used key", () -> runAlone(List.of(Caller.values()))));
        // A gap lock covers more of a small table, so this case comes early.
        cases.add(checked("new keys run beside a used key that is held", this::runBesideAHeldKey));
        addRivals(cases, RIVALS);
        cases.add(checked("two articles are locked", () -> takeTurnsOnTwo(LOCKS_FIRST)));
        for (Caller holder : List.of(JOINED, OWN_TRANSACTION)) {
            String behind = " waits behind " + holder;
            cases.add(checked("a lock after a read" + behind, () -> waitForLastLock(holder, READS_FIRST, 1)));
            cases.add(checked("a second lock after a write" + behind, () -> waitForLastLock(holder, WRITES_FIRST, 2)));
            cases.add(checked("a third lock" + behind, () -> waitForLastLock(holder, LOCKS_FIRST, 3)));
            cases.add(checked("a batch's second item" + behind, () -> waitForLastLock(holder, BATCH, 2)));
        }
        cases.add(checked("a retried delivery is replayed without the lock", this::replayBesideAHeldKey));
        cases.add(checked("a caller waits and runs after its pool was full", this::waitAfterAFullPool));
        for (boolean rollsBack : List.of(false, true)) {
            cases.add(checked(
                    "a lock is free while an observer follows its " + (rollsBack ? "rollback" : "commit"),
                    () -> traffic.runBesideAnObserver(
                            rollsBack, StockCall.of(last, UNCHECKED_IN_OWN_TRANSACTION, traffic.newArticle()))));
        }
        return cases;
    }

    private void addRivals(List<DynamicTest> cases, List<List<Caller>> rivals) {
        for (List<Caller> callers : rivals) {
            cases.add(checked(callers + " take turns on a new key", () -> takeTurns(callers, traffic.newArticle())));
            cases.add(checked(
                    callers + " take turns on a used key", () -> takeTurns(callers, usedArticle(callers.get(0)))));
        }
    }

    private DynamicTest checked(String name, Executable calls) {
        return DynamicTest.dynamicTest(name, () -> {
            traffic.forgetArticles();
            calls.execute();
            traffic.assertNoOverlapAndNoLostUpdate();
        });
    }

    private void runAlone(List<Caller> callers) throws SQLException {
        for (Caller caller : callers) {
            String article = usedArticle(caller);
            traffic.run(StockCall.of(last, caller, article));
        }
    }

    private void runBesideAHeldKey() throws SQLException {
        String article = usedArticle(JOINED);
        List<StockCall> bystanders = new ArrayList<>();
        for (int i = 0; i < NEW_KEYS; i++) {
            bystanders.add(StockCall.of(node(i / 2), i % 2 == 0 ? JOINED : OWN_TRANSACTION, traffic.newArticle()));
        }
        StockCall holder = StockCall.of(first, JOINED, article);
        assertThat(traffic.queueBehind(holder, waiters(List.of(JOINED), article), bystanders))
                .containsOnly(RETURNED);
    }

    private void takeTurns(List<Caller> callers, String article) {
        assertThat(traffic.queueBehind(StockCall.of(first, callers.get(0), article), waiters(callers, article)))
                .containsOnly(RETURNED);
        assertThat(traffic.rush(waiters(callers, article))).containsOnly(RETURNED);
    }

    private void takeTurnsOnTwo(Caller caller) throws SQLException {
        StockCall holder = callOfUsedArticles(first, caller, 2);
        assertThat(traffic.queueBehind(holder, rivalsForTwoArticles(holder))).containsOnly(RETURNED);
    }

    private List<StockCall> rivalsForTwoArticles(StockCall holder) {
        String tea = holder.articles().get(0);
        String rice = holder.articles().get(1);
        return List.of(
                StockCall.of(first, holder.caller(), tea, rice),
                StockCall.of(last, holder.caller(), rice, tea),
                StockCall.of(last, holder.caller(), tea, rice),
                StockCall.of(first, holder.caller(), rice));
    }

    private void waitForLastLock(Caller holder, Caller caller, int locks) throws SQLException {
        assertThat(queueAtLastLock(holder, callOfUsedArticles(last, caller, locks)))
                .isEqualTo(RETURNED);
    }

    private void rejectAndLog() throws SQLException {
        for (Caller caller : EnumSet.complementOf(EnumSet.copyOf(AT_ANY_LEVEL))) {
            assertThat(traffic.rush(List.of(StockCall.of(last, caller, traffic.newArticle()))))
                    .as("%s", caller)
                    .singleElement()
                    .asString()
                    .startsWith(InvalidOperationException.class.getName())
                    .contains("IDEMPOTENT-735");
        }
        Eventually.holds(
                Duration.ofSeconds(30),
                () -> lastServer
                        .log()
                        .lines()
                        .anyMatch(line -> line.contains("IDEMPOTENT-735") && line.contains("READ COMMITTED")));
    }

    /** The call with the pool's last connection must get its lock without a second one. */
    private void waitAfterAFullPool() throws SQLException {
        String article = traffic.newArticle();
        traffic.run(StockCall.of(last, OWN_TRANSACTION, article));
        String other = usedArticle(OWN_TRANSACTION);
        traffic.run(StockCall.of(last, OWN_TRANSACTION, other));
        traffic.runBesideOccupiedConnections(poolSize - 1, StockCall.of(last, JOINED, other));

        assertThat(queueAtLastLock(OWN_TRANSACTION, StockCall.of(last, RECEIPT, article)))
                .isEqualTo(RETURNED);
    }

    private String queueAtLastLock(Caller holder, StockCall call) {
        String article = call.articles().get(call.articles().size() - 1);
        return traffic.queueBehind(StockCall.of(first, holder, article), List.of(call))
                .get(0);
    }

    private void replayBesideAHeldKey() throws SQLException {
        String article = traffic.newArticle();
        StockCall delivery = StockCall.of(last, RECEIPT_IN_EJB, article);
        traffic.run(delivery);
        traffic.queueBehind(StockCall.of(first, RECEIPT_IN_EJB, article), List.of(), List.of(delivery));
    }

    private StockCall callOfUsedArticles(Http node, Caller caller, int count) throws SQLException {
        String[] articles = new String[count];
        for (int i = 0; i < count; i++) {
            articles[i] = usedArticle(caller);
        }
        return StockCall.of(node, caller, articles);
    }

    /** Only the first node has seen the key of this article. */
    private String usedArticle(Caller caller) throws SQLException {
        String article = traffic.newArticle();
        traffic.run(StockCall.of(first, caller, article));
        return article;
    }

    /** Each node gets each of the callers. */
    private List<StockCall> waiters(List<Caller> callers, String article) {
        return IntStream.range(0, WAITERS)
                .mapToObj(i -> StockCall.of(node(i / 2), callers.get(i % callers.size()), article))
                .toList();
    }

    private Http node(int number) {
        return nodes.get(number % nodes.size());
    }
}
