// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.locks;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.idempotent.it.locks.app.SlowObserver;
import io.idempotent.it.locks.app.Stock;
import io.idempotent.it.locks.app.StockResource;
import io.idempotent.it.server.BuildOutputs;
import io.idempotent.it.server.Http;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Page;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

import static org.assertj.core.api.Assertions.assertThat;

/** Sends calls that compete for locks to the nodes of one database, and checks their effects. */
public final class LockTraffic implements AutoCloseable {
    /** Responds with 200 once the application is deployed. */
    static final String READY_PATH = "api/stock/waiting";

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String COOKBOOK = "docs/examples/cookbook/src/main/java/cookbook/locks";

    /** The recipes do their work in this class. It is sent "restock tea" or "receive tea_1". */
    private static final String WAREHOUSE = """
            package shop;

            @jakarta.enterprise.context.ApplicationScoped
            public class Warehouse {
                @jakarta.inject.Inject io.idempotent.it.locks.app.Stock stock;

                public void send(String request) {
                    stock.addOne(request.split("[ _]")[1]);
                }
            }
            """;

    private static final String RECIPES = """
            package shop;

            @jakarta.enterprise.context.ApplicationScoped
            public class CookbookRecipes implements io.idempotent.it.locks.app.Recipes {
                @jakarta.inject.Inject ArticleLock lock;
                @jakarta.inject.Inject Articles articles;
                @jakarta.inject.Inject GoodsReceipts receipts;

                public void lock(String article) {
                    lock.run(article, () -> {});
                }

                public void restock(String article) {
                    articles.restock(article);
                }

                public void receive(String delivery, String article) {
                    receipts.receive(delivery, article);
                }
            }
            """;

    private final LockObserver observer = new LockObserver();
    private final String databaseUrl;

    /** The calls that have returned, for each article. A retry counts once. */
    private final Map<String, Set<StockCall>> returned = new ConcurrentHashMap<>();

    private int articles;

    /** Creates the application's tables. */
    public LockTraffic(String databaseUrl) throws IOException, SQLException {
        this.databaseUrl = databaseUrl;
        execute("CREATE TABLE stock (article VARCHAR(20) PRIMARY KEY, total INT NOT NULL)");
        execute("CREATE TABLE journal (article VARCHAR(20))");
    }

    /** Adds the package {@code app} and the cookbook's classes to a WAR that has a JAX-RS application at "api". */
    public WebArchive addTo(WebArchive war, String datasource) throws Exception {
        Path classes = BuildOutputs.newDirectory("compiled");
        Page.compiled(
                classes,
                Page.ofSources(COOKBOOK, "ArticleLock", "Articles", "GoodsReceipts"),
                Page.ofJava(WAREHOUSE),
                Page.ofJava(RECIPES));
        String settings = "datasource=" + datasource + "\nobserver=" + observer.url();
        return TestArchives.addClasses(war, classes, ".*\\.class")
                .addPackage(Stock.class.getPackage())
                .addAsResource(new StringAsset(settings), Stock.SETTINGS);
    }

    /** Returns an article whose lock was never used. It sorts after all earlier ones. */
    String newArticle() throws SQLException {
        String article = "article" + (10_000 + articles++);
        execute("INSERT INTO stock VALUES ('" + article + "', 0)");
        returned.put(article, ConcurrentHashMap.newKeySet());
        return article;
    }

    /** Makes a call that must return. */
    void run(StockCall call) {
        assertThat(send(call).join()).as(call.path()).isEqualTo(StockResource.RETURNED);
    }

    /** Makes all calls at once, and returns their responses. */
    List<String> rush(List<StockCall> calls) {
        return awaitAll(calls.stream().map(this::send).toList());
    }

    /** Makes a call that must return, while other work occupies so many connections of its node. */
    void runBesideOccupiedConnections(int count, StockCall call) {
        runBeside(Stock.POOL, "stock/occupy?count=" + count, call);
    }

    /** Makes a call that must return, while a CDI observer keeps the lock's previous holder busy after its transaction. */
    void runBesideAnObserver(boolean rollsBack, StockCall call) {
        String path = "stock/observed?rollsBack=" + rollsBack + "&article="
                + call.articles().get(0);
        runBeside(SlowObserver.VISIT, path, call);
    }

    private void runBeside(String visit, String path, StockCall call) {
        LockObserver.Stop stop = observer.stopNextHolder(visit);
        CompletableFuture<?> other = call.node().callLater(path);
        try (stop) {
            Eventually.holds(LIMIT, stop::isReached);
            run(call);
        }
        other.join();
    }

    /** Lets the holder keep its lock until all other calls wait or have failed, and returns their responses. */
    List<String> queueBehind(StockCall holder, List<StockCall> waiters) {
        return queueBehind(holder, waiters, List.of());
    }

    /** Does the same, and meanwhile makes further calls, which must return while the lock is still held. */
    List<String> queueBehind(StockCall holder, List<StockCall> waiters, List<StockCall> bystanders) {
        List<CompletableFuture<String>> responses = new ArrayList<>();
        LockObserver.Stop stop = observer.stopNextHolder(holder.articles().get(0));
        CompletableFuture<String> held = send(holder);
        try (stop) {
            Eventually.holds(LIMIT, () -> stop.isReached() || held.isDone());
            assertThat(held).as("The holder is still working").isNotDone();
            waiters.forEach(waiter -> responses.add(send(waiter)));
            awaitQueue(waiters, responses);
            bystanders.forEach(this::run);
        } finally {
            // No call of a failed case may run during the next one.
            held.join();
            awaitAll(responses);
        }
        assertThat(held.join()).as("The holder's response").isEqualTo(StockResource.RETURNED);
        return awaitAll(responses);
    }

    private static void awaitQueue(List<StockCall> waiters, List<CompletableFuture<String>> responses) {
        List<Http> nodes = waiters.stream().map(StockCall::node).distinct().toList();
        boolean haveAllAsked = Eventually.becomesTrue(LIMIT, () -> {
            long ended = responses.stream().filter(CompletableFuture::isDone).count();
            return ended + nodes.stream().mapToInt(LockTraffic::countWaiting).sum() == waiters.size();
        });
        assertThat(haveAllAsked).as("Each caller waits or has failed").isTrue();
    }

    private static int countWaiting(Http node) {
        return Integer.parseInt(node.get("stock/waiting"));
    }

    private CompletableFuture<String> send(StockCall call) {
        return call.node().callLater(call.path()).thenApply(Http::text).thenApply(response -> {
            if (response.equals(StockResource.RETURNED)) {
                call.articles().forEach(article -> returned.get(article).add(call));
            }
            return response;
        });
    }

    private static List<String> awaitAll(List<CompletableFuture<String>> responses) {
        return responses.stream().map(CompletableFuture::join).toList();
    }

    /** Leaves the articles so far out of later checks, so that one fault fails only one case. */
    void forgetArticles() {
        returned.clear();
    }

    /** Checks that no calls of an article have overlapped, and that each call that has returned has added one. */
    void assertNoOverlapAndNoLostUpdate() throws SQLException {
        Map<String, Integer> expected = new HashMap<>();
        returned.forEach((article, calls) -> expected.put(article, calls.size()));
        assertThat(expected.keySet()).as("Articles with an overlap").noneMatch(observer::hasSeenOverlap);
        assertThat(readTotals()).containsAllEntriesOf(expected);
    }

    private Map<String, Integer> readTotals() throws SQLException {
        Map<String, Integer> totals = new HashMap<>();
        try (Connection connection = DriverManager.getConnection(databaseUrl);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT article, total FROM stock")) {
            while (rows.next()) {
                totals.put(rows.getString(1), rows.getInt(2));
            }
        }
        return totals;
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(databaseUrl);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() {
        observer.close();
    }
}
