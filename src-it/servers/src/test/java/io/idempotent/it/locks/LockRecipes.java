// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.locks;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.idempotent.TransactionLostException;
import io.idempotent.it.locks.app.Caller;
import io.idempotent.it.server.Http;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;

import static io.idempotent.it.locks.app.Caller.EJB_METHOD;
import static io.idempotent.it.locks.app.Caller.JOINED;
import static io.idempotent.it.locks.app.Caller.LOCKS_FIRST;
import static io.idempotent.it.locks.app.Caller.OWN_TRANSACTION;
import static io.idempotent.it.locks.app.Caller.READS_FIRST;
import static io.idempotent.it.locks.app.Caller.READS_FOR_UPDATE;
import static io.idempotent.it.locks.app.Caller.RECEIPT;
import static io.idempotent.it.locks.app.Caller.RECEIPT_IN_EJB;
import static io.idempotent.it.locks.app.Caller.WRITES_FIRST;
import static io.idempotent.it.locks.app.StockResource.RETURNED;
import static org.assertj.core.api.Assertions.assertThat;

/** The cases of the manual's locks, for one or two nodes. */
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
            List.of(OWN_TRANSACTION, RECEIPT_IN_EJB));

    private final LockTraffic traffic;
    private final List<Http> nodes;
    private final Http first;
    private final Http last;

    LockRecipes(LockTraffic traffic, List<Http> nodes) {
        this.traffic = traffic;
        this.nodes = nodes;
        this.first = nodes.get(0);
        this.last = nodes.get(nodes.size() - 1);
    }

    List<DynamicTest> casesAtRepeatableRead() {
        List<DynamicTest> cases = new ArrayList<>();
        // This case also loads the classes, so that the later ones spend no part of their wait on that.
        cases.add(checked("a lone caller gets a new and a used key", this::runAlone));
        // A gap lock covers more of a small table, so this case comes early.
        cases.add(checked("new keys run beside a used key that is held", this::runBesideAHeldKey));
        for (List<Caller> callers : RIVALS) {
            cases.add(checked(callers + " take turns on a new key", () -> takeTurns(callers, traffic.newArticle())));
            cases.add(checked(
                    callers + " take turns on a used key", () -> takeTurns(callers, usedArticle(callers.get(0)))));
        }
        cases.add(checked("two articles are locked without the check", () -> takeTurnsOnTwo(READS_FOR_UPDATE)));
        cases.add(checked("two articles are locked at the latest by a retry", this::runOrRetryOnTwo));
        cases.add(checked("a second lock is waited for after a key that the node knows", this::waitAfterAKnownKey));
        cases.add(checked("a second lock is taken at the latest by a retry", this::runOrRetryAtSecondLock));
        cases.add(checked("a third lock is waited for without the check", () -> waitForLastLock(READS_FOR_UPDATE, 3)));
        cases.add(checked("a lock after a read is rejected", () -> rejectAtLastLock(READS_FIRST, 1)));
        cases.add(checked("a second lock after a write is rejected", () -> rejectAtLastLock(WRITES_FIRST, 2)));
        cases.add(checked("a third lock is rejected", () -> rejectAtLastLock(LOCKS_FIRST, 3)));
        cases.add(checked("a retried delivery is replayed without the lock", this::replayBesideAHeldKey));
        return cases;
    }

    /** At this level, it does not matter what a transaction has done before it asks for a lock. */
    List<DynamicTest> casesAtReadCommitted() {
        return List.of(
                checked("a lone caller gets a new and a used key", this::runAlone),
                checked(
                        "mixed callers take turns",
                        () -> takeTurns(List.of(READS_FIRST, OWN_TRANSACTION), usedArticle(JOINED))),
                checked("two articles are locked", () -> takeTurnsOnTwo(LOCKS_FIRST)),
                checked("a second lock after a write is waited for", () -> waitForLastLock(WRITES_FIRST, 2)),
                checked("a third lock is waited for", () -> waitForLastLock(LOCKS_FIRST, 3)));
    }

    private DynamicTest checked(String name, Executable calls) {
        return DynamicTest.dynamicTest(name, () -> {
            traffic.forgetArticles();
            calls.execute();
            traffic.assertNoOverlapAndNoLostUpdate();
        });
    }

    private void runAlone() throws SQLException {
        for (Caller caller : Caller.values()) {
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

    private void runOrRetryOnTwo() throws SQLException {
        StockCall holder = callOfUsedArticles(first, LOCKS_FIRST, 2);
        List<StockCall> rivals = rivalsForTwoArticles(holder);
        List<String> responses = traffic.queueBehind(holder, rivals);
        for (int i = 0; i < rivals.size(); i++) {
            retryIfRejected(rivals.get(i), responses.get(i));
        }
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

    private void waitAfterAKnownKey() throws SQLException {
        StockCall call = callOfUsedArticles(last, LOCKS_FIRST, 2);
        traffic.run(StockCall.of(last, JOINED, call.articles().get(0)));
        assertThat(queueAtLastLock(call)).isEqualTo(RETURNED);
    }

    /** A node that does not know the first key tries an insert, after which the check of that lock begins a snapshot. */
    private void runOrRetryAtSecondLock() throws SQLException {
        StockCall call = callOfUsedArticles(last, LOCKS_FIRST, 2);
        retryIfRejected(call, queueAtLastLock(call));
    }

    private void waitForLastLock(Caller caller, int locks) throws SQLException {
        assertThat(queueAtLastLock(callOfUsedArticles(last, caller, locks))).isEqualTo(RETURNED);
    }

    private void rejectAtLastLock(Caller caller, int locks) throws SQLException {
        StockCall call = callOfUsedArticles(last, caller, locks);
        retryAfterRejection(call, queueAtLastLock(call));
    }

    private void retryIfRejected(StockCall call, String response) {
        if (!response.equals(RETURNED)) {
            retryAfterRejection(call, response);
        }
    }

    /** The caller's snapshot has begun before the holder's commit. Its retry has a new one, and so runs. */
    private void retryAfterRejection(StockCall call, String response) {
        assertThat(response)
                .startsWith(TransactionLostException.class.getName())
                .contains("READ COMMITTED");
        traffic.run(call);
    }

    private String queueAtLastLock(StockCall call) {
        String article = call.articles().get(call.articles().size() - 1);
        return traffic.queueBehind(StockCall.of(first, call.caller(), article), List.of(call))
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
